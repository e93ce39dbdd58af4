package sensornet.sensor.imports.send;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import sensornet.model.payload.Payload;

/** Batches rows into requests, and builds the next request while the peer processes the previous one. Not thread-safe. */
final class RowBatcher implements AutoCloseable {
    /** Called on another thread, for one batch at a time and in order. */
    interface Sink {
        void accept(List<RowSpool.Entry> rows, String payloads) throws IOException;
    }

    /** The maximum length of a payload, excluding its sensor id and values. */
    private static final int FRAME = "DATA||0000-00-00T00:00:00.000000000Z|;".length();

    private final Predicate<String> isWanted;
    private final Sink sink;
    private final ExecutorService sender = Executors.newSingleThreadExecutor(task -> new Thread(task, "import"));
    private final StringBuilder payloads = new StringBuilder();
    private List<RowSpool.Entry> rows = new ArrayList<>();
    private int bytes;
    private Future<?> inFlight = CompletableFuture.completedFuture(null);

    /** @param isWanted whether the peer needs a sensor's rows; if it needs none in a batch, the sink gets empty payloads */
    RowBatcher(Predicate<String> isWanted, Sink sink) {
        this.isWanted = isWanted;
        this.sink = sink;
    }

    /** @throws IOException if the sink failed on an earlier batch, or the thread is interrupted */
    void add(RowSpool.Entry row) throws IOException {
        rows.add(row);
        bytes += FRAME + row.sensor().length() + row.values().length();
        if (bytes + Payload.MAX_LENGTH >= ImportDesk.MAX_BYTES) {
            submitBatch();
        }
    }

    /** Waits until the sink has processed every row. The sink's writes are then visible to the calling thread. */
    void finish() throws IOException {
        if (!rows.isEmpty()) {
            submitBatch();
        }
        await();
    }

    private void submitBatch() throws IOException {
        List<RowSpool.Entry> batch = rows;
        String text = batch.stream().map(RowSpool.Entry::sensor).anyMatch(isWanted) ? joined(batch) : "";
        rows = new ArrayList<>(batch.size());
        bytes = 0;
        await();
        inFlight = sender.submit(() -> {
            sink.accept(batch, text);
            return null;
        });
    }

    private String joined(List<RowSpool.Entry> batch) {
        payloads.setLength(0);
        for (RowSpool.Entry row : batch) {
            row.appendTo(payloads).append((char) Payload.SEPARATOR);
        }
        return payloads.substring(0, payloads.length() - 1);
    }

    private void await() throws IOException {
        try {
            inFlight.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        sender.shutdownNow();
    }
}
