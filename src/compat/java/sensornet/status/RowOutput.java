package sensornet.status;

import java.io.IOException;
import java.util.Collection;
import java.util.function.Supplier;

/** @deprecated the class of release 0.2.0; use {@link sensornet.export.RowOutput} */
@Deprecated
public final class RowOutput {
    private final RowFormat format;
    private final Lines out;
    private final sensornet.export.RowOutput target;

    @FunctionalInterface
    public interface Lines {
        void line(String text) throws IOException;
    }

    public RowOutput(RowFormat format, boolean header, Supplier<? extends Collection<String>> expected, Lines out) {
        this.format = format;
        this.out = out;
        target = new sensornet.export.RowOutput(format.target(), sensornet.export.RowOutput.Provenance.NONE, header, expected, out::line);
    }

    public void row(String[] row) throws IOException {
        if (format == RowFormat.CSV) {
            target.row(RowFormat.reading(row), "");
        } else {
            out.line(format.line(row));
        }
    }

    public void end() throws IOException {
        target.end();
    }
}
