package sensornet.monitor.catalog;

import java.util.List;
import java.util.stream.DoubleStream;
import sensornet.base.text.SensorPattern;
import sensornet.domain.choice.ProbeFamily;
import sensornet.domain.choice.SensorOrigins;
import sensornet.monitor.alarm.AlarmDesk;
import sensornet.monitor.alarm.rule.Condition;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.monitor.alarm.rule.RuleParser;
import sensornet.monitor.query.SensorTable.Last;
import sensornet.replication.logbook.Edit;

/** Warns about a new limit that is colder than the sensor's wired probe can measure. */
public record ProbeRange(Catalog catalog, List<Last> values) {
    /** Returns the change, with a warning for each such rule that it adds. */
    public AlarmDesk.Accepted check(AlarmDesk.Accepted change) throws RuleException {
        StringBuilder text = new StringBuilder(change.text());
        for (Edit edit : change.edits()) {
            if (edit.kind().equals(RetiredProbes.RULE) && edit.action() == Edit.Action.PUT) {
                text.append(warning(RuleParser.parse(edit.key())));
            }
        }
        return new AlarmDesk.Accepted(change.edits(), text.toString(), change.silenced());
    }

    private String warning(Rule rule) {
        List<String> names = isTooCold(rule) ? sensorsWithDs18b20(new SensorPattern(rule.subject().text())) : List.of();
        return names.isEmpty() ? "" : "\nWarning: " + ProbeFamily.RANGE_TEXT + ", so this limit needs a thermocouple for "
                + CatalogDesk.listed(names) + ".";
    }

    private static boolean isTooCold(Rule rule) {
        return rule.quantity().equals(Rule.TEMPERATURE) && rule.condition() instanceof Condition.Limits limits
                && DoubleStream.of(limits.low(), limits.high()).filter(Double::isFinite).anyMatch(limit -> limit < ProbeFamily.COLDEST);
    }

    private List<String> sensorsWithDs18b20(SensorPattern subject) {
        SensorProbes probes = new SensorProbes(catalog, values);
        List<String> ids = values.stream().filter(last -> !probes.isReplaced(last)).map(Last::id)
                .filter(id -> !catalog.isHidden(id) && catalog.ids(id).stream().anyMatch(each -> catalog.matches(subject, each))).toList();
        return catalog.logbook().map(SensorOrigins::new).stream()
                .flatMap(origins -> ids.stream().filter(id -> isDs18b20(origins, id))).map(catalog::name).distinct().toList();
    }

    private static boolean isDs18b20(SensorOrigins origins, String id) {
        return origins.probe(id).filter(serial -> !ProbeFamily.isThermocouple(serial)).isPresent();
    }
}
