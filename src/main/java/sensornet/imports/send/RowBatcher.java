package sensornet.imports.send;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import sensornet.payload.Payload;

/** Joins rows into requests. While the peer works on one, the next is put together. For one thread. */
final class RowBatcher implements AutoCloseable {
    /** Called on another thread, for one batch at a time and in order. */
    interface Sink {
        void accept(List<RowSpool.Entry> rows, String payloads) throws IOException;
    }

    private final Sink sink;
    private final ExecutorService sender = Executors.newSingleThreadExecutor(task -> new Thread(task, "import"));
    private final StringBuilder payloads = new StringBuilder();
    private List<RowSpool.Entry> rows = new ArrayList<>();
    private Future<?> underWay = CompletableFuture.completedFuture(null);

    RowBatcher(Sink sink) {
        this.sink = sink;
    }

    /** @throws IOException also that of the sink for an earlier batch */
    void add(RowSpool.Entry row) throws IOException {
        if (!rows.isEmpty()) {
            payloads.append((char) Payload.SEPARATOR);
        }
        row.appendTo(payloads);
        rows.add(row);
        if (payloads.length() + Payload.MAX_LENGTH >= ImportDesk.MOST_BYTES) {
            hand();
        }
    }

    /** Returns when the sink has had every row. What it wrote is visible then. */
    void finish() throws IOException {
        if (!rows.isEmpty()) {
            hand();
        }
        await();
    }

    private void hand() throws IOException {
        List<RowSpool.Entry> batch = rows;
        String text = payloads.toString();
        rows = new ArrayList<>();
        payloads.setLength(0);
        await();
        underWay = sender.submit(() -> {
            sink.accept(batch, text);
            return null;
        });
    }

    private void await() throws IOException {
        try {
            underWay.get();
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
