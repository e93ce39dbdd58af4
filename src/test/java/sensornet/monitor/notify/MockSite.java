package sensornet.monitor.notify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import sensornet.monitor.notify.message.SensorLabel;
import sensornet.monitor.notify.message.WatchedSite;

/** A peer for tests of the notifier. It takes every acknowledgement, as a peer does once a snooze has lifted the last one. */
final class MockSite implements WatchedSite {
    final List<String> acknowledged = new ArrayList<>();
    int statuses;
    int ignored;

    @Override
    public String group() {
        return "lab";
    }

    @Override
    public SensorLabel label(String sensor) {
        return SensorLabel.NONE;
    }

    @Override
    public List<String> acknowledge(Map<String, Double> shown, String by) {
        acknowledged.addAll(shown.keySet());
        return List.copyOf(shown.keySet());
    }

    @Override
    public String status() {
        statuses++;
        return "All is well.";
    }

    @Override
    public List<String> lastValues() {
        return List.of();
    }

    @Override
    public void count(String name) {
        ignored++;
    }
}
