package sensornet.bench;

import java.math.BigDecimal;
import java.util.function.Function;

/** The type in which {@link SubmittingProgram} passes its values. */
enum NumberType {
    BIG_DECIMAL("-embedded", BigDecimal::new),
    DOUBLE("-embedded-doubles", Double::valueOf);

    /** The end of the contender's name. */
    final String suffix;
    private final Function<String, Number> parser;

    NumberType(String suffix, Function<String, Number> parser) {
        this.suffix = suffix;
        this.parser = parser;
    }

    Number parse(String digits) {
        return parser.apply(digits);
    }
}
