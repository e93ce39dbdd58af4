package sensornet.notify.delivery;

/** Answers whether a time has come, and keeps the earliest that has not: so no timer can be forgotten. */
final class Wake {
    final long now;
    private long next = Long.MAX_VALUE;

    Wake(long now) {
        this.now = now;
    }

    boolean hasCome(long time) {
        if (time > now) {
            next = Math.min(next, time);
        }
        return time <= now;
    }

    long next() {
        return next;
    }
}
