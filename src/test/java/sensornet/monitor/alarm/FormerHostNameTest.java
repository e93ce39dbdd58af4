package sensornet.monitor.alarm;

import static org.assertj.core.api.Assertions.assertThat;
import static sensornet.monitor.alarm.AlarmGroup.HOUR;
import static sensornet.monitor.alarm.AlarmGroup.MINUTE;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sensornet.FullTier;
import sensornet.monitor.alarm.rule.Rule;
import sensornet.monitor.alarm.rule.RuleException;
import sensornet.replication.logbook.Logbook;

/** The host lab3, which reads a monitored freezer, is renamed to lab4. */
@FullTier
class FormerHostNameTest {
    private final AlarmGroup group = new AlarmGroup();

    @BeforeEach
    void monitorTheFreezer() throws RuleException {
        group.start("lab1", "lab3").reports("lab3", "freezer", Rule.TEMPERATURE, -80);
        group.add("freezer above -70 for 5m");
        group.run(10 * MINUTE);
    }

    private void rename() {
        group.stops("freezer");
        group.kill("lab3");
        group.start("lab4");
        Logbook logbook = group.member("lab4").logbook;
        FormerHostName.retire(logbook, "lab3", "lab4").forEach(edit -> logbook.append("", edit));
    }

    @Test
    void oldNameRaisesNoAlarmEvenUnderItsOwnRule() throws RuleException {
        group.add("host lab3 missing for 5m");
        rename();
        group.reports("lab4", "freezer", Rule.TEMPERATURE, -80);
        group.run(HOUR);
        assertThat(group.news()).isEmpty();
    }

    @Test
    void sensorThatNeverReportsUnderTheNewNameRaisesASilenceAlarm() {
        rename();
        group.run(10 * MINUTE);
        assertThat(group.news()).singleElement().asString().startsWith("raised: freezer");
    }

    @Test
    void originalIsMonitoredAgainIfItsCopyWasMistakenForARenamedHost() {
        rename();
        group.start("lab3").reports("lab3", "freezer", Rule.TEMPERATURE, -80);
        group.run(10 * MINUTE);
        group.stops("freezer");
        group.kill("lab3");
        group.run(5 * MINUTE);
        assertThat(group.news()).singleElement().asString().startsWith("raised: Host lab3");
    }

    @Test
    void retiredLaptopStaysRetiredUnderItsNewName() throws RuleException {
        group.ask((desk, now) -> desk.retire("lab3", false, now));
        rename();
        group.run(MINUTE);
        assertThat(group.board("lab1").retired()).containsExactly("lab3", "lab4");
    }
}
