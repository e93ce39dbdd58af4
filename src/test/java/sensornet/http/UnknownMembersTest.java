package sensornet.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sensornet.InProcessPeer;
import sensornet.base.json.JsonReader;
import sensornet.base.json.JsonWriter;
import sensornet.cli.common.ChangeTarget;
import sensornet.cli.common.UsageException;
import sensornet.client.ChangeAccess;
import sensornet.client.HttpText;

class UnknownMembersTest {
    private static String respond(String body, String response) throws IOException {
        return new UnknownMembers(List.of("rule", "unit"), request -> response)
                .apply(new ChangeRequest(Caller.OWNER, "", body.getBytes(StandardCharsets.UTF_8), ""));
    }

    @Test
    void warningNamesTheKeyButNotTheValueAndKeepsTheOtherMembers() throws IOException {
        String response = new JsonWriter().beginObject().member("text", "Added \"Kühler\"").member("id", "a").endObject().toString();
        String expected = "Added \"Kühler\"\nWarning: ignored the unknown JSON member 'units'. Valid members are rule, unit.";
        assertEquals(Map.of("text", expected, "id", "a"), JsonReader.read(respond("{\"rule\":\"r\",\"units\":\"secret\"}", response)));
    }

    @Test
    void knownMembersAndBodiesThatAreNotObjectsGetNoWarning() throws IOException {
        for (String body : List.of("{\"rule\":\"r\",\"unit\":\"F\",\"_\":1,\"token\":\"t\"}", "", "[1]", "off")) {
            assertEquals("{\"text\":\"Done\"}", respond(body, "{\"text\":\"Done\"}"), body);
        }
    }

    @Test
    void responseWithoutATextIsUnchanged() throws IOException {
        assertEquals("{\"all\":[{\"text\":\"a\"}]}", respond("{\"too\":1}", "{\"all\":[{\"text\":\"a\"}]}"));
    }

    @Test
    void manyOrOddKeysGiveOneShortLine() throws IOException {
        String body = "{\"a\\nb\":1,\"" + "x".repeat(5_000) + "\":1,\"c\":1,\"d\":1,\"e\":1,\"f\":1,\"g\":1}";
        List<String> lines = text(respond(body, "{\"text\":\"Done\"}")).lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(lines.get(1)).contains("members 'a?b', 'xxx", "'e' and 2 more.").hasSizeLessThan(200);
    }

    @Test
    @Tag("long")
    void peerAppliesTheChangeAndWarnsOfAMisspeltMemberOrAUrlParameter(@TempDir Path dir) throws IOException, UsageException {
        try (InProcessPeer peer = InProcessPeer.ready(dir)) {
            peer.record(List.of("attic,2026-03-01T10:00:00Z,1,,"));
            ChangeAccess access = ChangeAccess.read(dir.resolve("data/a"));
            ChangeTarget target = new ChangeTarget(new HttpText(null), access.page(), access.token(), "test");

            assertThat(text(target.post("/alarms/add", "{\"rule\":\"attic above 40\",\"units\":\"F\"}")))
                    .contains("40 °C", "\nWarning: ignored the unknown JSON member 'units'.");
            assertThat(text(target.post("/alarms/add?unit=secret&_=1&token=t", "{\"rule\":\"attic above 41\"}")))
                    .contains("\nWarning: ignored the URL parameter 'unit'.").doesNotContain("secret");
            assertThat(text(target.post("/alarms/add?_=1", "{\"rule\":\"attic above 42\",\"unit\":\"F\"}"))).doesNotContain("ignored");
        }
    }

    private static String text(String response) {
        return (String) ((Map<?, ?>) JsonReader.read(response)).get("text");
    }
}
