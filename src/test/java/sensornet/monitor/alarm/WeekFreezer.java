package sensornet.monitor.alarm;

/** One freezer of a {@link LabWeek}, with the device that measures it. */
interface WeekFreezer {
    long TICK = 10 * AlarmGroup.SECOND;
    int LIMIT = -15;

    WeekRecord.Course course();

    /** Draws what happens in the next hours. */
    void beginShift(long now);

    void tick(long now);
}
