package sensornet.sensor.listen;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sensornet.domain.calibration.Calibration;
import sensornet.domain.calibration.TemperatureOffsets.Offset;
import sensornet.domain.quantity.Conversion;
import sensornet.model.payload.Payload;
import sensornet.sensor.source.Quantity;
import sensornet.sensor.submit.KnownReadings;
import sensornet.sensor.submit.ReadingBatch;

/** Detects readings that a device resends after a calibration change, which are already recorded with a different offset. */
final class RecalibratedRepeats {
    private static final int BATCH = 1000;
    private static final int TEMPERATURE = 3;

    /** The payload that the upload's reading at {@code index} would have had under an earlier calibration. */
    private record Earlier(int index, String payload) {
    }

    private final KnownReadings known;
    private final List<ListenSettings> ports;

    RecalibratedRepeats(KnownReadings known, List<ListenSettings> ports) {
        this.known = known;
        this.ports = ports;
    }

    /** Returns the indexes of the upload's readings that are already recorded with a different offset. */
    BitSet in(Upload upload) throws IOException {
        BitSet repeats = new BitSet();
        Map<String, Set<Offset>> shifts = new HashMap<>();
        List<Earlier> batch = new ArrayList<>();
        for (int i = 0; i < upload.size(); i++) {
            for (Offset shift : shifts.computeIfAbsent(upload.sensor(i), this::shifts)) {
                String payload = upload.ownTime(i) == Upload.NO_OWN_TIME ? null : shifted(upload.payload(i), shift);
                if (payload != null) {
                    batch.add(new Earlier(i, payload));
                }
            }
            if (batch.size() >= BATCH || (i == upload.size() - 1 && !batch.isEmpty())) {
                mark(batch, repeats);
                batch.clear();
            }
        }
        return repeats;
    }

    /** Returns the difference from the current offset to each earlier one, or an empty set if the sensor was never calibrated. */
    private Set<Offset> shifts(String id) {
        Set<Offset> shifts = new HashSet<>();
        for (ListenSettings port : ports) {
            BigDecimal hostOffset = Objects.requireNonNullElse(port.options().offset(id, port.sensor(), Quantity.TEMPERATURE),
                    BigDecimal.ZERO);
            Offset inForce = port.options().calibrated().await().get(id);
            for (Offset earlier : port.options().calibrated().everOf(id)) {
                BigDecimal uncalibrated = earlier.column().equals(Calibration.MAIN_COLUMN) ? hostOffset : BigDecimal.ZERO;
                BigDecimal current = Objects.requireNonNullElse(inForce == null ? null : inForce.of(earlier.column()), uncalibrated);
                Stream.of(earlier.amount(), uncalibrated).map(each -> each.subtract(current).stripTrailingZeros())
                        .filter(shift -> shift.signum() != 0).forEach(shift -> shifts.add(new Offset(earlier.column(), shift)));
            }
        }
        return shifts;
    }

    /** Returns the payload with the shift added to its column, or null if that column has no value or the result is invalid. */
    private static String shifted(byte[] payload, Offset shift) {
        String[] fields = new String(payload, StandardCharsets.US_ASCII).split("\\|", -1);
        String label = shift.column().equals(Calibration.MAIN_COLUMN) ? "" : shift.column() + '=';
        int at = IntStream.range(TEMPERATURE, fields.length).filter(i -> fields[i].startsWith(label)).findFirst().orElse(-1);
        if (at < 0 || fields[at].isEmpty()) {
            return null;
        }
        String sum = new Conversion(shift.amount(), BigDecimal.ONE, BigDecimal.ONE).apply(fields[at].substring(label.length()));
        String value = sum == null ? "" : new BigDecimal(sum).stripTrailingZeros().toPlainString();
        fields[at] = label + value;
        String text = String.join("|", fields);
        return !value.isEmpty() && text.length() <= Payload.MAX_LENGTH ? text : null;
    }

    private void mark(List<Earlier> batch, BitSet repeats) throws IOException {
        // Remove duplicates, because the second of two equal payloads would be reported as already recorded.
        List<String> payloads = batch.stream().map(Earlier::payload).distinct().toList();
        List<KnownReadings.Match> matches = known.match(ReadingBatch.parse(
                String.join(Character.toString(Payload.SEPARATOR), payloads).getBytes(StandardCharsets.US_ASCII)));
        Map<String, KnownReadings.Match> byPayload = new HashMap<>();
        for (int i = 0; i < payloads.size(); i++) {
            byPayload.put(payloads.get(i), matches.get(i));
        }
        batch.stream().filter(each -> byPayload.get(each.payload) == KnownReadings.Match.KNOWN).forEach(each -> repeats.set(each.index));
    }
}
