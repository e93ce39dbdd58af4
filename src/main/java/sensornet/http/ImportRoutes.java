package sensornet.http;

import java.io.IOException;
import java.util.List;
import sensornet.imports.send.ImportDesk;

/** The routes of {@code peer import}. */
public final class ImportRoutes {
    private ImportRoutes() {
    }

    public static void serve(HttpFront http, ImportDesk desk) {
        for (String path : List.of(ImportDesk.CHECK, ImportDesk.DECLARE, ImportDesk.ROWS)) {
            http.serveChange(path, request -> {
                try {
                    return desk.answer(path, request.author(), request.body());
                } catch (IllegalArgumentException e) {
                    throw new ChangeRefused(400, e.getMessage());
                } catch (IOException e) {
                    throw new ChangeRefused(503, String.valueOf(e.getMessage()));
                }
            });
        }
    }
}
