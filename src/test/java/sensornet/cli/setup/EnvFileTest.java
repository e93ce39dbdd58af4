package sensornet.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvFileTest {
    @TempDir
    Path dir;

    @Test
    void parsesQuotesCommentsAndContinuationLinesLikeSystemd() {
        String text = "; X=1\n A = a b \r\nB='x\ny' \"\\\"\\n\"\nC=it's # kept\nD=one\\\ntwo\\ \nE=";
        assertEquals(Map.of("A", "a b", "B", "x\ny\"\\n", "C", "it's # kept", "D", "onetwo ", "E", ""),
                EnvFile.of(text.getBytes(StandardCharsets.UTF_8)).values());
    }

    @Test
    void settingAVariablePreservesAllOtherBytesOfTheFile() {
        EnvFile file = EnvFile.of("# Kühl\r\nA='1\n2'\r\nB=b".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals("# Kühl\r\nA=3\r\nB=b\nC=c\n", new String(file.with("A", "3").with("C", "c").bytes(), StandardCharsets.ISO_8859_1));
    }

    @Test
    @Tag("long")
    void randomFileIsRefusedOrAcceptsANewVariableWithoutChangingOthers() throws IOException {
        Random random = new Random(56);
        List<String> pieces = List.of("A=", "B=", "'", "\"", "\\", "\n", "\r", " ", "#", "$", "ü", "x");
        int taken = 0;
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(random.nextInt(14), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            SetupFuzz.fuzzerTestOneInput(text.getBytes(StandardCharsets.UTF_8));
            try {
                EnvFile file = EnvFile.read(Files.writeString(dir.resolve("env"), text));
                Map<String, String> expected = new HashMap<>(file.values());
                expected.put("NEW", "1");
                assertEquals(expected, file.with("NEW", "1").values(), text);
                taken++;
            } catch (IOException refused) {
                assertTrue(refused.getMessage().contains("the quote in line"), refused.getMessage());
            }
        }
        assertTrue(taken > 1_000);
    }

    @Test
    void joinLineThatIsTruncatedOrHasOneTypoIsRefused() {
        String line = SetupFuzz.seeds().stream().map(seed -> new String(seed, StandardCharsets.UTF_8))
                .filter(seed -> seed.startsWith(JoinLine.PREFIX)).findFirst().orElseThrow();
        assertEquals(Map.of("PEER_GROUP", "g"), JoinLine.parse("$ '" + line + "'\r\n").options());
        for (int i = 0; i < line.length(); i++) {
            for (String rest : List.of("", line.substring(i + 1), (line.charAt(i) == 'a' ? "b" : "a") + line.substring(i + 1))) {
                String slip = line.substring(0, i) + rest;
                assertThrows(IllegalArgumentException.class, () -> JoinLine.parse(slip), slip);
            }
        }
    }

    @Test
    void aByteOrderMarkIsNamedAsTheReasonForAnIgnoredLine() {
        assertEquals(List.of("line 1 is ignored by the service: save the file without a byte order mark"),
                EnvFile.of("\ufeffA=1\n".getBytes(StandardCharsets.UTF_8)).warnings());
    }
}
