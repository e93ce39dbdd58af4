package sensornet.bridge.mqtt;

import com.hivemq.client.mqtt.exceptions.ConnectionClosedException;
import com.hivemq.client.mqtt.exceptions.ConnectionFailedException;
import com.hivemq.client.mqtt.exceptions.MqttDecodeException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5ConnAckException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5DisconnectException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5PubAckException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5SubAckException;
import com.hivemq.client.mqtt.mqtt5.message.connect.connack.Mqtt5ConnAckReasonCode;
import com.hivemq.client.mqtt.mqtt5.message.disconnect.Mqtt5DisconnectReasonCode;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import sensornet.bridge.common.TargetFailure;

/** Says in one line why a broker does not do what it should. */
final class MqttTrouble {
    private static final String NO_BROKER = " does not answer as an MQTT 5 broker: is it the right port, with or without --broker-tls as it"
            + " needs, and new enough (Mosquitto 1.6 or later)?";

    private MqttTrouble() {
    }

    /**
     * The reason for a failure.
     *
     * @param connected whether the broker had accepted the connection before
     * @param topic of the message that was refused, or null
     */
    static TargetFailure of(MqttBroker broker, Throwable cause, boolean connected, String topic) {
        for (Throwable e = cause; e != null; e = e.getCause()) {
            if (connected && isTooLarge(e)) {
                return new MessageTooLarge("the broker " + broker + " refuses a message, probably for its size: raise its limit (Mosquitto:"
                        + " message_size_limit, max_packet_size)", cause);
            }
            if (e instanceof Mqtt5ConnAckException refused) {
                return refused(broker, refused);
            }
            if (e instanceof Mqtt5PubAckException message) {
                return refused(broker, topic, message.getMqttMessage().getReasonCode(), cause);
            }
            if (e instanceof Mqtt5SubAckException message) {
                return refused(broker, topic, message.getMqttMessage().getReasonCodes().get(0), cause);
            }
            if (e instanceof Mqtt5DisconnectException ended) {
                return ended(broker, ended);
            }
            if (e instanceof MqttDecodeException) {
                return new TargetFailure(broker + NO_BROKER, true, cause);
            }
            if (e instanceof SSLException) {
                return new TargetFailure("TLS failed with the broker " + broker + ": " + untrusted(e), true, cause);
            }
        }
        if (cause instanceof ConnectionFailedException && (cause.getCause() instanceof ConnectException
                || cause.getCause() instanceof NoRouteToHostException || cause.getCause() instanceof UnknownHostException)) {
            return new TargetFailure("no broker answers at " + broker + " (" + cause.getCause().getMessage() + ")", false, cause);
        }
        if (cause instanceof TimeoutException) {
            return new TargetFailure("the broker " + broker + " has not answered for 20 s", false, cause);
        }
        if (!connected) {
            return new TargetFailure(broker + NO_BROKER, true, cause);
        }
        return new TargetFailure("the connection to the broker " + broker + " ended"
                + (cause instanceof ConnectionClosedException ? "" : " (" + cause.getMessage() + ")"), false, cause);
    }

    /** Mosquitto answers a payload above message_size_limit with a reason code that a PUBACK must not have. */
    private static boolean isTooLarge(Throwable e) {
        return e instanceof Mqtt5DisconnectException ended
                && (ended.getMqttMessage().getReasonCode() == Mqtt5DisconnectReasonCode.PACKET_TOO_LARGE
                || String.valueOf(e.getMessage()).contains("PUBACK: wrong reason code"));
    }

    /** What is wrong with the broker's certificate, if it is that. */
    private static String untrusted(Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof CertificateExpiredException) {
                return "its certificate has expired, so renew it (or the clock of this host is wrong)";
            }
            if (e instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet: is the clock of this host right?";
            }
            if (e instanceof CertPathBuilderException) {
                return "the authority in --broker-ca did not sign its certificate (without that option, Java's trusted CAs are used)";
            }
            if (e instanceof CertificateException && e.getCause() == null) {
                return "its certificate is for another name (" + e.getMessage() + "): use that name in --broker";
            }
        }
        return failure.getMessage() + "; does the port use TLS?";
    }

    private static TargetFailure refused(MqttBroker broker, String topic, Enum<?> code, Throwable cause) {
        return new TargetFailure("the broker " + broker + " does not let this user use the topic " + topic + " (" + words(code)
                + "): change its access rules, or choose another --topic", true, cause);
    }

    private static TargetFailure refused(MqttBroker broker, Mqtt5ConnAckException e) {
        Mqtt5ConnAckReasonCode code = e.getMqttMessage().getReasonCode();
        return switch (code) {
            case BAD_USER_NAME_OR_PASSWORD, NOT_AUTHORIZED, BANNED, BAD_AUTHENTICATION_METHOD -> new TargetFailure("the broker " + broker
                    + (broker.user() == null ? " requires a login: add --user and --password-file"
                    : " refuses the user " + broker.user() + ": check --user and --password-file") + " (" + words(code) + ")", true, e);
            case UNSUPPORTED_PROTOCOL_VERSION -> new TargetFailure(broker + NO_BROKER, true, e);
            case RETAIN_NOT_SUPPORTED, QOS_NOT_SUPPORTED -> new TargetFailure("the broker " + broker
                    + " does not support retained messages or QoS 1 ("
                    + words(code) + "), and the bridge needs that: use another broker", true, e);
            default -> new TargetFailure("the broker " + broker + " accepts no connection (" + words(code) + ")", false, e);
        };
    }

    private static TargetFailure ended(MqttBroker broker, Mqtt5DisconnectException e) {
        Mqtt5DisconnectReasonCode code = e.getMqttMessage().getReasonCode();
        return switch (code) {
            case SESSION_TAKEN_OVER -> new TargetFailure("another bridge has taken over", false, e);
            case MALFORMED_PACKET, PROTOCOL_ERROR -> new TargetFailure(broker + NO_BROKER, true, e);
            default -> new TargetFailure("the connection to the broker " + broker + " ended (" + words(code) + ")", false, e);
        };
    }

    private static String words(Enum<?> code) {
        return code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
