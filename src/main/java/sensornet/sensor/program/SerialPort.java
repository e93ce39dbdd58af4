package sensornet.sensor.program;

import java.util.List;
import sensornet.sensor.source.Texts;

/** The argument of {@code serial:DEVICE[@BAUD]}. It is parsed before logging is set up, so this class must have no logger. */
public record SerialPort(String device, int baud) {
    private static final int DEFAULT_BAUD = 9600;
    /** The accepted baud rates, which {@code stty} can set on Linux. */
    private static final List<String> RATES = List.of("300", "600", "1200", "1800", "2400", "4800", "9600", "19200", "38400", "57600",
            "115200", "230400", "460800", "500000", "576000", "921600", "1000000", "1500000", "2000000", "3000000");

    /** @throws IllegalArgumentException with a one-line message, if the baud rate is unsupported or no device precedes it */
    public static SerialPort parse(String argument) {
        int at = argument.lastIndexOf('@');
        if (at <= argument.lastIndexOf('/')) {
            return new SerialPort(argument, DEFAULT_BAUD);
        }
        String baud = argument.substring(at + 1);
        if (at == 0) {
            throw new IllegalArgumentException("the source serial needs a device, such as serial:/dev/ttyUSB0@9600");
        }
        if (!RATES.contains(baud)) {
            throw new IllegalArgumentException("the baud rate " + Texts.shown(baud) + " must be one of " + String.join(", ", RATES));
        }
        return new SerialPort(argument.substring(0, at), Integer.parseInt(baud));
    }

    /**
     * Returns a shell command that prints what the port receives. The peer must not open the port itself: under systemd it is a session
     * leader, so the port would become its controlling terminal, and unplugging the device would send it SIGHUP. The command opens the port
     * only once, because each open resets an Arduino. {@code icrnl} handles devices that end lines with a bare CR.
     */
    String command() {
        return "exec <'" + device.replace("'", "'\\''") + "' && stty " + baud
                + " raw -echo icrnl clocal cread cs8 -parenb -cstopb -crtscts && exec cat";
    }
}
