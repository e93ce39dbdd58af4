package sensornet.cli.common;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sensornet.cli.common.RawOptions.Value;
import sensornet.http.HttpToken;
import sensornet.sensor.source.SensorIds;
import sensornet.tls.GroupKey;
import sensornet.tls.SecretFiles;
import sensornet.tls.Tls;
import sensornet.tls.TlsException;

/**
 * The contents of the files that the TLS options name. No secret in them gets into a message or a table.
 *
 * @param tls of a keystore; otherwise null
 * @param keys those of {@code --key-file}; otherwise none
 * @param token null if there is none
 * @param warnings one line each
 */
record TlsOptions(Tls tls, List<GroupKey> keys, HttpToken token, List<String> warnings) {

    /**
     * Reads the files.
     *
     * @throws UsageException the options do not fit together
     * @throws TlsException a file cannot be used; one line
     */
    static TlsOptions of(RawOptions raw) throws UsageException, TlsException {
        Path keystore = path(raw, Opt.TLS_KEYSTORE);
        Path password = path(raw, Opt.TLS_PASSWORD_FILE);
        Path token = path(raw, Opt.HTTP_TOKEN_FILE);
        Value shown = raw.value(keystore == null ? Opt.TLS_PASSWORD_FILE : Opt.TLS_KEYSTORE);
        Tls tls = load(keystore, password, shown == null ? "" : shown.shown());
        List<GroupKey> keys = keys(path(raw, Opt.KEY_FILE), tls != null);
        if (token != null && tls == null && keys.isEmpty() && raw.value(Opt.HTTP_BIND) == null) {
            throw new UsageException(raw.value(Opt.HTTP_TOKEN_FILE).shown()
                    + " needs --tls-keystore or --http-bind: without them the dashboard is reachable only from this machine");
        }
        List<String> warnings = new ArrayList<>();
        if (token != null && tls == null) {
            warnings.add(raw.value(Opt.HTTP_TOKEN_FILE).shown() + " without TLS: whoever can listen on the network can read the token");
        }
        for (Opt opt : Opt.SECRET_FILES) {
            Path file = path(raw, opt);
            if (file != null && SecretFiles.isOpenToOthers(file)) {
                warnings.add(raw.value(opt).shown() + " can be read by every user of this machine: chmod o-rwx " + file);
            }
        }
        return new TlsOptions(tls, keys, token == null ? null : HttpToken.read(token), warnings);
    }

    /** @param file null: there are none */
    static List<GroupKey> keys(Path file, boolean hasKeystore) throws UsageException, TlsException {
        if (file != null && hasKeystore) {
            throw new UsageException(Opt.KEY_FILE.flag + " and " + Opt.TLS_KEYSTORE.flag
                    + " cannot be combined: a group uses either a key or keystores");
        }
        return file == null ? List.of() : GroupKey.read(file);
    }

    /** For the peer with that id; null without TLS. */
    Tls tlsOf(String peerId) throws TlsException {
        return keys.isEmpty() ? tls : Tls.of(keys, peerId);
    }

    /**
     * Loads the keystore; null if neither file is given. Both must be given, or none.
     *
     * @param shown the option that was given, for the message
     */
    static Tls load(Path keystore, Path password, String shown) throws UsageException, TlsException {
        if (keystore == null && password == null) {
            return null;
        }
        if (keystore == null || password == null) {
            throw new UsageException(shown + " needs " + (keystore == null ? Opt.TLS_KEYSTORE : Opt.TLS_PASSWORD_FILE).flag
                    + ": use both or neither");
        }
        return Tls.load(keystore, password);
    }

    private static Path path(RawOptions raw, Opt opt) throws UsageException {
        Value value = raw.value(opt);
        if (value == null || opt.isNoKey(value.text())) {
            return null;
        }
        if (value.text().isBlank()) {
            throw new UsageException(opt.flag + " is empty: give it a value or leave it out");
        }
        return PathText.of(value.shown(), value.text());
    }

    /**
     * The id in the certificate: other peers accept no other one.
     *
     * @param given by {@code --peer-id}, or null
     */
    String peerId(String given, RawOptions raw) throws UsageException {
        String name = tls.name();
        if (given != null && !given.equals(name)) {
            throw new UsageException(raw.value(Opt.PEER_ID).shown() + " is not the name in the certificate of "
                    + raw.value(Opt.TLS_KEYSTORE).shown() + ", which is for '" + name.replaceAll("[^ -~]", "?")
                    + "': use the keystore of this peer, or leave --peer-id out");
        }
        try {
            return SensorIds.check("peer id", name);
        } catch (IllegalArgumentException e) {
            throw new UsageException(raw.value(Opt.TLS_KEYSTORE).shown() + " holds a certificate whose name is not a valid peer id: "
                    + e.getMessage());
        }
    }
}
