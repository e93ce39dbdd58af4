package sensornet.sensor.imports.cell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import org.junit.jupiter.api.Test;
import sensornet.sensor.imports.cell.NumberText.Mark;

class NumberTextTest {
    private static void assertReads(String cell, String digits, Mark mark) {
        NumberText number = NumberText.parse(cell);
        assertEquals(List.of(digits, mark, Double.valueOf(digits)), List.of(number.digits(), number.mark(), number.value()), cell);
    }

    @Test
    void numberWithAnAsciiOrUnicodeMinusSignIsParsedAsNegative() {
        assertReads("-18.5", "-18.5", Mark.POINT);
        assertReads("-18,5", "-18.5", Mark.COMMA);
        assertReads("\u221218.5", "-18.5", Mark.POINT);
        assertReads("\u201318 \u00b0C", "-18", Mark.NONE);
        assertReads("\uff0d\uff11\uff18", "-18", Mark.NONE);
        assertReads("-1.85e1", "-1.85e1", Mark.POINT);
    }

    @Test
    void spacesBetweenTheSignAndTheDigitsAreIgnored() {
        assertReads("- 20.50", "-20.50", Mark.POINT);
        assertReads("+  4,5 \u00b0C", "4.5", Mark.COMMA);
        assertReads("\u2212\u00a0.5", "-0.5", Mark.POINT);
        assertReads("- 1.013", "-1.013", Mark.POINT_OR_THOUSANDS);
        assertReads("- 1 013,5", "-1013.5", Mark.COMMA);
    }

    @Test
    void paddedSignWithoutANumberIsNoValue() {
        for (String cell : List.of("- ", "- -", "- -5", "- .", "- \u00b0C", "- 80 freezer")) {
            assertNull(NumberText.parse(cell), cell);
        }
    }

    @Test
    void pointOrCommaIsAmbiguousOnlyWhereItCouldBeAThousandsSeparator() {
        assertReads("1.013", "1.013", Mark.POINT_OR_THOUSANDS);
        assertReads("101,325", "101.325", Mark.COMMA_OR_THOUSANDS);
        assertReads("1013.250", "1013.250", Mark.POINT);
        assertReads("0.013", "0.013", Mark.POINT);
        assertReads(",013", "0.013", Mark.COMMA);
        assertReads("1.013e3", "1.013e3", Mark.POINT);
        assertReads("1,013e3", "1.013e3", Mark.COMMA);
    }

    @Test
    void thousandsSeparatorsAreRemoved() {
        assertReads("1 013", "1013", Mark.NONE);
        assertReads("1,013,250", "1013250", Mark.NONE);
        assertReads("1.013,25", "1013.25", Mark.COMMA);
        assertReads("1'013.25", "1013.25", Mark.POINT);
    }

    @Test
    void malformedOrOversizedNumbersAreRejected() {
        for (String cell : List.of("-", ".", "1.2.3", "1e999", "1".repeat(40), "1".repeat(60))) {
            assertNull(NumberText.parse(cell), cell);
        }
    }
}
