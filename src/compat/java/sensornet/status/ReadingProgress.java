package sensornet.status;

/** @deprecated the class of release 0.2.0; use {@link sensornet.client.ReadingProgress} */
@Deprecated
public final class ReadingProgress {
    final sensornet.client.ReadingProgress target;

    public ReadingProgress() {
        this(new sensornet.client.ReadingProgress());
    }

    private ReadingProgress(sensornet.client.ReadingProgress target) {
        this.target = target;
    }

    public static ReadingProgress parse(String text) {
        return new ReadingProgress(sensornet.client.ReadingProgress.parse(text));
    }

    public void addSeen(ReadingProgress other) {
        target.addSeen(other.target);
    }

    public String position() {
        return target.position();
    }

    public long sequence() {
        return target.sequence();
    }

    public boolean isNew(String origin, long n) {
        return target.isNew(origin, n);
    }

    public void note(String origin, long n) {
        target.note(origin, n);
    }

    public void reached(String position) {
        target.reached(position);
    }

    public long notes() {
        return target.notes();
    }

    public String text() {
        return target.text();
    }
}
