package sensornet.bridge.common;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import sensornet.base.json.JsonReader;
import sensornet.client.HttpText;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.Hiding;

/** Caches the group's sensor names and hidden sensors, polled from the peer that the bridge reads from. Not thread-safe. */
public final class CatalogWatch implements Supplier<Catalog> {
    private static final long REFRESH_NANOS = 4_000_000_000L;
    private static final int TIMEOUT_MS = 2_000;
    private static final int MAX_RESPONSE = 8 << 20;

    private final HttpText client;
    private String peer;
    private long due;
    private String text = "";
    private Catalog catalog = Catalog.EMPTY;
    private Set<String> retired = Set.of();

    CatalogWatch(HttpText client) {
        this.client = client;
    }

    public void askAt(String address) {
        peer = address;
        due = System.nanoTime();
    }

    /** Returns the catalog, refreshed from the peer at most every few seconds. An unchanged catalog is the same object. */
    @Override
    public Catalog get() {
        if (peer != null && System.nanoTime() - due >= 0) {
            try {
                String answer = client.get(peer, "/catalog?brief", TIMEOUT_MS, MAX_RESPONSE);
                if (!answer.equals(text)) {
                    load(answer);
                }
            } catch (IOException | IllegalArgumentException e) {
                // Keep the last catalog. The reading stream already reports an unreachable peer.
            }
            due = System.nanoTime() + REFRESH_NANOS;
        }
        return catalog;
    }

    /** Returns whether the probe is out of service. The catalog itself cannot say so, because it has no logbook here. */
    public boolean isRetired(String id) {
        return retired.contains(id);
    }

    private void load(String answer) {
        Set<String> outOfService = new HashSet<>();
        Map<String, String> names = new LinkedHashMap<>();
        List<Hiding> hidings = new ArrayList<>();
        if (!(JsonReader.read(answer) instanceof Map<?, ?> all && all.get("names") instanceof List<?> named
                && all.get("hidden") instanceof List<?> hidden)) {
            throw new IllegalArgumentException("it is not a catalog");
        }
        for (Object each : named) {
            if (each instanceof Map<?, ?> entry && entry.get("id") instanceof String id && id.matches("[A-Za-z0-9._-]+")
                    && entry.get("name") instanceof String name) {
                names.put(id, name);
            }
        }
        for (Object each : hidden) {
            if (each instanceof Map<?, ?> entry && entry.get("pattern") instanceof String pattern) {
                hidings.add(Hiding.of(pattern, false));
                if (Boolean.TRUE.equals(entry.get("retired")) && !Boolean.TRUE.equals(entry.get("back_in_service"))) {
                    outOfService.add(pattern);
                }
            }
        }
        catalog = new Catalog(names, hidings, List.of());
        retired = outOfService;
        text = answer;
    }
}
