package sensornet.cli.setup;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import sensornet.PeerConfig;
import sensornet.cli.common.ConfigReader;
import sensornet.cli.common.Opt;
import sensornet.cli.common.RawOptions;
import sensornet.cli.common.UsageException;
import sensornet.tls.TlsException;

/** Finds all invalid options, where a peer would stop at the first. */
public final class UsableOptions {
    private static final Pattern OPTION = Pattern.compile("--[a-z-]+|PEER_[A-Z_]+");

    private UsableOptions() {
    }

    /**
     * Parses the options, and drops each invalid one from {@code raw} until the rest are valid.
     *
     * @param refused gets each dropped option and the reason
     * @throws UsageException if an error names no option that could be dropped
     */
    public static PeerConfig read(RawOptions raw, String id, BiConsumer<Opt, Exception> refused) throws UsageException {
        while (true) {
            try {
                return ConfigReader.read(raw, id);
            } catch (UsageException | TlsException e) {
                Opt named = namedIn(e.getMessage(), raw).orElseThrow(() -> new UsageException(e.getMessage()));
                refused.accept(named, e);
                raw.forget(named);
                if (named == Opt.SENSOR) {
                    raw.forget(Opt.SENSOR_OPTION);
                }
            }
        }
    }

    private static Optional<Opt> namedIn(String message, RawOptions raw) {
        return OPTION.matcher(message).results().map(MatchResult::group)
                .flatMap(word -> Arrays.stream(Opt.values()).filter(opt -> word.equals(opt.flag) || word.equals(opt.variable())))
                .filter(raw::isGiven).findFirst();
    }
}
