package sensornet.domain.health;

/** A host's components, other than the protocol, that must work for an alarm to be delivered. The logbook stores these names. */
public enum Part {
    ALARM("cannot judge alarms: its alarm thread hangs or fails"),
    FEED("cannot judge alarms: new readings do not reach its rules"),
    NOTIFY("cannot send messages: its notify thread hangs or fails"),
    LOGBOOK("cannot keep the logbook: its logbook thread or its disk hangs"),
    /** Catching up with the group's logbook. It is the only part that can stall because of another host. */
    CATCH_UP("has not got the group's logbook, so it may lack rules");

    /** The description of a stall, worded to follow the host's name. */
    final String stallText;

    Part(String stallText) {
        this.stallText = stallText;
    }
}
