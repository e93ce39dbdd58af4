package sensornet.replication.store.journal;

import java.io.IOException;

/**
 * What a startup must do before a repair changes the journal in a way that loses entries or that no checksum verifies. The repaired journal
 * looks intact, so a startup that is killed afterwards leaves no other trace of the repair.
 */
@FunctionalInterface
public interface BeforeLoss {
    void run() throws IOException;
}
