package sensornet.cli.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import sensornet.base.json.JsonReader;
import sensornet.sensor.imports.send.ImportDesk;
import sensornet.sensor.imports.send.Transfer;
import sensornet.sensor.imports.undo.ImportUndo;

/** Sends one import's requests, prefixing each with the import's id once the peer has assigned it. See {@link ImportUndo}. */
final class ImportSession implements Transfer.Desk {
    private final Transfer.Desk peer;
    private volatile Optional<String> id = Optional.empty();

    ImportSession(Transfer.Desk peer) {
        this.peer = peer;
    }

    @Override
    public String post(String path, byte[] body) throws IOException {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        id.ifPresent(known -> request.writeBytes((known + '\n').getBytes(StandardCharsets.US_ASCII)));
        request.writeBytes(body);
        String answer = peer.post(path, request.toByteArray());
        if (path.equals(ImportDesk.DECLARE) && JsonReader.read(answer) instanceof Map<?, ?> json
                && json.get("id") instanceof String given && !given.isEmpty()) {
            id = Optional.of(given);
        }
        return answer;
    }

    /** Finishes the import and returns its id. Returns empty if no import was declared. */
    Optional<String> finish() throws IOException {
        if (id.isPresent()) {
            post(ImportUndo.FINISH, new byte[0]);
        }
        return id;
    }
}
