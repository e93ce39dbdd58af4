package sensornet.internal.health;

/** A part of a host that has to work, beside the protocol, for an alarm to reach somebody. The names are stored in the logbook. */
public enum Part {
    ALARM("cannot judge alarms: its alarm thread hangs or fails"),
    FEED("cannot judge alarms: new readings do not reach its rules"),
    NOTIFY("cannot send messages: its notify thread hangs or fails"),
    LOGBOOK("cannot keep the logbook: its logbook thread or its disk hangs"),
    /** The only one whose cause may be on another host. */
    CATCH_UP("has not got the group's logbook, so it may lack rules");

    /** Follows the name of the host. */
    final String trouble;

    Part(String trouble) {
        this.trouble = trouble;
    }
}
