package sensornet.domain.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class FindingListTest {
    @Test
    void adviceThatTwoReleasesWordDifferentlyIsListedOncePerChannel() {
        Finding current = Finding.advice(Finding.DARK_LOCAL, "phone", "you may not be notified of a power failure", "");
        Finding older = Finding.advice(Finding.DARK_LOCAL, "phone", "you may not hear of a power cut", "");
        Finding otherChannel = Finding.advice(Finding.DARK_LOCAL, "deputy", current.text(), "");
        assertEquals(List.of(current, otherChannel), new FindingList(List.of(current, older, otherChannel)).all());
    }

    @Test
    void differentProblemsWithOneSubjectAreAllListed() {
        List<Finding> both = List.of(Finding.trouble("no_value", "f1", "no value", "check host a"),
                Finding.trouble("no_value", "f1", "no value", "check host b"));
        assertEquals(both, new FindingList(both).all());
    }
}
