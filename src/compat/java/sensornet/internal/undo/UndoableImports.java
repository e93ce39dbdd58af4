package sensornet.internal.undo;

import sensornet.imports.send.ImportDesk;
import sensornet.imports.undo.ImportUndo;
import sensornet.imports.undo.UndoneRows;
import sensornet.logbook.Logbook;
import sensornet.protocol.PeerProtocol;

/** @deprecated as in release 0.5.0, whose {@link sensornet.http.ImportRoutes} names it; now {@link ImportUndo} */
@Deprecated
public final class UndoableImports extends ImportUndo {
    public UndoableImports(ImportDesk desk, PeerProtocol protocol, Logbook logbook, UndoneRows undone) {
        super(desk, protocol, logbook, undone);
    }
}
