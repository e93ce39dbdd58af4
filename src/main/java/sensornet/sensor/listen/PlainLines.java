package sensornet.sensor.listen;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import sensornet.model.payload.Ids;
import sensornet.model.payload.Numbers;
import sensornet.model.payload.Payload;
import sensornet.model.payload.Scan;
import sensornet.model.payload.Times;
import sensornet.sensor.guard.Ranges;
import sensornet.sensor.source.Range;

/**
 * The fast path for batches, like the one for {@code stdin}. It validates and copies lines of the form {@code DATA|id|time|t|h|p} or
 * {@code id,time,t,h,p} that have a UTC time and ordinary values. For any body that it accepts, the full parser would produce the same
 * readings.
 */
final class PlainLines {
    private static final byte[] DATA = "DATA|".getBytes(StandardCharsets.US_ASCII);
    /** The fast path's temperature range, in °C. A value outside it may be a device's code for "no value". */
    private static final double COLDEST = -99;
    private static final double HOTTEST = 280;
    private static final double[] MIN = {COLDEST, min(Ranges.PROGRAM.humidity()), min(Ranges.PROGRAM.pressure())};
    private static final double[] MAX = {HOTTEST, max(Ranges.PROGRAM.humidity()), max(Ranges.PROGRAM.pressure())};
    /** A number of up to this many characters loses no digits as a double, unless it has an exponent. */
    private static final int EXACT_LENGTH = 15;

    private final Payload payload = new Payload();
    private final byte[] line = new byte[Payload.MAX_LENGTH + DATA.length + Ids.MAX_LENGTH];
    private final byte[] sensor;
    private byte[] firstId;

    private PlainLines(String sensor) {
        this.sensor = sensor == null ? null : sensor.getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(DATA, 0, line, 0, DATA.length);
    }

    private static double min(Range range) {
        return range.least().doubleValue();
    }

    private static double max(Range range) {
        return range.most().doubleValue();
    }

    /**
     * Parses the body, or returns null if any line needs the full parser.
     *
     * @param sensor the id for all readings, or null to use each line's own id
     */
    static Upload read(String sensor, byte[] body) {
        if (body.length > 0 && !Ids.isFirst(body[0])) {
            return null; // The body is probably JSON, so give up before allocating the buffers.
        }
        PlainLines lines = new PlainLines(sensor);
        Upload upload = new Upload(body.length + body.length / 4);
        for (int from = 0, end; from < body.length; from = end + 1) {
            end = Scan.indexOf(body, from, body.length, (byte) '\n');
            int length = lines.convert(body, from, end > from && body[end - 1] == '\r' ? end - 1 : end);
            if (length < 0 || !lines.isOrdinary(length)) {
                return null;
            }
            upload.add(lines.line, 0, length, true);
        }
        return upload;
    }

    /** Copies a line into {@link #line} in payload format, without validating it. Returns the length, or -1 if it is not convertible. */
    private int convert(byte[] body, int from, int to) {
        boolean isData = to - from > DATA.length && Arrays.equals(body, from, from + DATA.length, DATA, 0, DATA.length);
        int id = isData ? from + DATA.length : from;
        int rest = Ids.endOfName(body, id, to);
        if (rest == id || to - from > Payload.MAX_LENGTH) {
            return -1;
        }
        if (overridesSecondId(body, id, rest)) {
            return -1; // The full parser checks whether the overridden ids belong to several probes.
        }
        int at = DATA.length + (sensor == null ? rest - id : sensor.length);
        System.arraycopy(sensor == null ? body : sensor, sensor == null ? id : 0, line, DATA.length, at - DATA.length);
        for (int i = rest; i < to; i++) {
            if (!isData && (body[i] == Payload.BAR || body[i] == Payload.EQUALS)) {
                return -1;
            }
            line[at++] = !isData && body[i] == ',' ? Payload.BAR : body[i];
        }
        return at;
    }

    /** Returns whether the path overrides an id that differs from the first line's id, which the first call stores. */
    private boolean overridesSecondId(byte[] body, int from, int to) {
        if (firstId == null) {
            firstId = Arrays.copyOfRange(body, from, to);
        }
        return sensor != null && !Arrays.equals(body, from, to, firstId, 0, firstId.length);
    }

    private boolean isOrdinary(int length) {
        if (payload.read(line, 0, length) != length || payload.isEmpty()
                || !Times.exists(line, payload.from(Payload.TIME), payload.to(Payload.TIME))) {
            return false;
        }
        for (int i = 0; i < MIN.length; i++) {
            int from = payload.from(Payload.TEMPERATURE + i);
            int to = payload.to(Payload.TEMPERATURE + i);
            if (to > from && !isWithin(from, to, MIN[i], MAX[i])) {
                return false;
            }
        }
        return true;
    }

    private boolean isWithin(int from, int to, double min, double max) {
        for (int i = from; i < to; i++) {
            if (line[i] > '9') {
                return false; // Leave numbers with an exponent to the full parser.
            }
        }
        double value = Numbers.value(line, from, to);
        return to - from <= EXACT_LENGTH ? value >= min && value <= max : value > min && value < max;
    }
}
