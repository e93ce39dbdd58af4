package sensornet.cli.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sensornet.domain.choice.ProbeClaim;
import sensornet.domain.choice.ProbeIds;
import sensornet.domain.choice.ProbeUse;
import sensornet.domain.choice.SensorOrigins;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.catalog.Catalog;
import sensornet.monitor.catalog.Hiding;
import sensornet.monitor.notify.delivery.ChannelOffer;
import sensornet.monitor.notify.delivery.LostChannels;
import sensornet.monitor.notify.delivery.Person;
import sensornet.monitor.notify.message.ServiceAnswer;
import sensornet.replication.logbook.Edit;
import sensornet.replication.logbook.LogbookEvent;
import sensornet.replication.store.logbook.LogbookScan;
import sensornet.sensor.SensorSpec;
import sensornet.sensor.imports.send.ImportSpan;
import sensornet.sensor.source.SensorOptions;

/** Reads the group's settings from the logbook on disk, if there is one, so that setup needs no running peer. */
final class SavedLogbook {
    private static final String NAME = "name";
    private static final String RULE = "rule";
    private static final String DARK = "notify.dark";
    private static final String HIDE = "hide";
    private static final String IMPORT = "import";
    private static final Set<String> KINDS = Set.of(NAME, RULE, DARK, HIDE, IMPORT, ChannelOffer.KIND, LostChannels.KIND, ProbeClaim.KIND,
            SensorOrigins.MEMO, Person.KIND, ProbeUse.KIND);

    private final Map<String, LogbookEvent> newest = new TreeMap<>();
    private final Set<String> targets = new HashSet<>();

    SavedLogbook(Path directory) {
        try {
            LogbookScan.of(directory, event -> {
                if (KINDS.contains(event.kind()) && event.action() != Edit.Action.LOG) {
                    newest.merge(event.kind() + " " + event.key(), event, BinaryOperator.maxBy(LogbookEvent.ORDER));
                }
                if (event.kind().equals(ChannelOffer.KIND)) { // Collect targets from superseded events too, for hasNeverHad().
                    ChannelOffer.entries(event).forEach(channel -> targets.add(event.key() + " " + channel.traits().target()));
                }
                return true;
            });
        } catch (IOException e) {
            // Continue with what was read, if anything. The peer will report what is wrong with the file.
        }
    }

    private List<LogbookEvent> all(String kind) {
        return newest.values().stream().filter(event -> event.kind().equals(kind) && event.action() == Edit.Action.PUT).toList();
    }

    ProbeIds probes() {
        return new ProbeIds(all(ProbeClaim.KIND));
    }

    /** Returns the probes that were added to the host on the dashboard, each as the equivalent {@code --sensor} option. */
    List<SensorSpec> addedProbes(String host) {
        return ProbeUse.added(all(ProbeUse.KIND)).filter(use -> use.isReadBy(host))
                .map(use -> SensorSpec.addedProbe(use.id(), use.serial(), SensorOptions.NONE)).toList();
    }

    /** Returns whether the host's option selects a probe that was replaced or moved on the dashboard. */
    boolean isLeftover(SensorSpec option, String host) {
        return all(ProbeUse.KIND).stream().map(ProbeUse::of).anyMatch(use -> use.serial().equals(option.argument()) && use.hasLeft(host));
    }

    Catalog names() {
        return new Catalog(all(NAME).stream().filter(event -> !event.field(NAME).isEmpty())
                .collect(Collectors.toMap(LogbookEvent::key, event -> event.field(NAME))),
                all(HIDE).stream().map(event -> Hiding.of(event.key(), false)).toList(), List.of());
    }

    List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        for (LogbookEvent event : all(RULE)) {
            try {
                rules.add(RuleParser.parse(event.key()));
            } catch (RuleException e) {
                // Skip a rule that a later release wrote. This host's peer does not evaluate it either.
            }
        }
        return rules;
    }

    /** Returns whether any rule covers the id. This includes rules that were added under an earlier name of its sensor. */
    boolean isMonitored(String id) {
        Catalog names = names();
        List<String> ids = names.ids(id);
        return all(RULE).stream().anyMatch(event -> ids.contains(event.field("bearer")))
                || rules().stream().filter(rule -> !rule.isAboutHosts()).map(Rule::subject)
                        .filter(subject -> !subject.isPattern() || !names.isHidden(id))
                        .anyMatch(subject -> subject.matches(names.name(id)) || ids.stream().anyMatch(subject::matches));
    }

    /** Returns whether any import contains readings from before {@code time}. */
    boolean hasImportBefore(long time) {
        return all(IMPORT).stream().flatMap(event -> Stream.of(event.field("spans").split(" ")))
                .flatMap(text -> ImportSpan.parse(text).stream()).anyMatch(span -> span.from() < time);
    }

    /** Returns the hosts whose channels the logbook lists. The group may drop a host from this list after ten minutes of absence. */
    List<String> hosts() {
        return all(ChannelOffer.KIND).stream().map(LogbookEvent::key).toList();
    }

    List<Person> people() {
        return all(Person.KIND).stream().flatMap(event -> Person.of(event).stream()).toList();
    }

    List<String> channelNamesExceptOn(String host) {
        return all(ChannelOffer.KIND).stream().filter(offer -> !offer.key().equals(host)).flatMap(ChannelOffer::entries)
                .map(channel -> channel.spec().name()).toList();
    }

    /** Returns the ids of the host's current channels, and of the channels that it lost together with its data. */
    List<String> channelsOf(String host) {
        Stream<String> offered = all(ChannelOffer.KIND).stream().filter(offer -> offer.key().equals(host)).flatMap(ChannelOffer::entries)
                .map(channel -> channel.spec().id());
        Stream<String> lost = all(LostChannels.KIND).stream().filter(event -> event.host().equals(host))
                .map(event -> event.field(LostChannels.CHANNEL));
        return Stream.concat(offered, lost).distinct().toList();
    }

    /** Returns each sensor's host, keyed by sensor id. The host is known for sensors that have a rule or a serial number. */
    Map<String, String> hostsOfSensors() {
        Map<String, String> hosts = new TreeMap<>();
        all(SensorOrigins.MEMO).forEach(memo -> hosts.put(memo.key(), memo.field("host")));
        probes().claims().forEach(claim -> hosts.put(claim.id(), claim.host()));
        return hosts;
    }

    /** Returns whether the logbook lists the host's channels, and none of them, past or current, has that target. */
    boolean hasNeverHad(String host, String target) {
        return hosts().contains(host) && !targets.contains(host + " " + target);
    }

    /** Returns the outage messages ({@code dark=}) that are scheduled for later delivery on the target's server. */
    List<ServiceAnswer.Scheduled> scheduledOn(String target) {
        return all(DARK).stream().filter(event -> event.key().startsWith(target + " ") && event.field("due").matches("\\d{1,18}")
                && event.field("id").matches("[a-z0-9-]{1,64}"))
                .map(event -> new ServiceAnswer.Scheduled(event.field("id"), Long.parseLong(event.field("due")), 0)).toList();
    }
}
