package sensornet.domain.health;

import java.util.List;

/**
 * A shared sensor and the hosts that receive it.
 *
 * @param hosts the view's members that receive the sensor or can poll it
 * @param lost the hosts that received the sensor earlier, but are missing or no longer receive it
 * @param onlyOneLeft whether only one host is left because another host, or its source, has failed
 */
public record SharedSensor(String id, boolean polled, List<String> hosts, List<String> lost, boolean onlyOneLeft) {
    public SharedSensor {
        hosts = List.copyOf(hosts);
        lost = List.copyOf(lost);
    }
}
