package sensornet.domain.series;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterGrowthTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a reset counts from 0                   | 100 101 0 1 2            | 3
            a dropout adds nothing                  | 100 101 0 102            | 2
            a dropout in two steps adds nothing     | 100 101 50 0 102         | 2
            a long dropout adds nothing             | 100 101 0 0 0 102        | 2
            a small counter counts on after a reset | 1 2 0 0 3                | 4
            a single wild value adds nothing        | 100 101 9000 102         | 2
            a reset after a leap counts from 0      | 100 101 9000 1 2         | 3
            a leap counts if the pace goes on       | 100 101 5101 10101       | 10001
            a leap to another meter does not count  | 100 101 9000 9001        | 2
            """)
    void growthCountsAcrossResetsAndIgnoresDropoutsAndOutliers(String name, String readings, double total) {
        CounterGrowth counter = new CounterGrowth();
        double sum = 0;
        long time = 0;
        for (String reading : readings.split(" ")) {
            time += 60_000;
            sum += counter.next(time, Double.parseDouble(reading));
        }
        assertEquals(total, sum);
    }
}
