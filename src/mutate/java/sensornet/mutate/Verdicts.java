package sensornet.mutate;

import java.util.Properties;
import org.pitest.mutationtest.ClassMutationResults;
import org.pitest.mutationtest.DetectionStatus;
import org.pitest.mutationtest.ListenerArguments;
import org.pitest.mutationtest.MutationResult;
import org.pitest.mutationtest.MutationResultListener;
import org.pitest.mutationtest.MutationResultListenerFactory;

/** Prints a line for each mutant as soon as its class is done. PIT's own reports are lost if the time runs out. */
public final class Verdicts implements MutationResultListenerFactory, MutationResultListener {
    @Override
    public void handleMutationResult(ClassMutationResults results) {
        for (MutationResult result : results.getMutations()) {
            System.out.printf("%n%s %s %s%n", verdict(result.getStatus()), ChangedLines.place(result.getDetails()),
                    result.getDetails().getDescription());
        }
    }

    private static String verdict(DetectionStatus status) {
        if (status.isDetected()) {
            return "found";
        }
        return status.hasCoverage() ? "survived" : "unreached";
    }

    @Override
    public void runStart() {
    }

    @Override
    public void runEnd() {
    }

    @Override
    public MutationResultListener getListener(Properties properties, ListenerArguments arguments) {
        return this;
    }

    @Override
    public String name() {
        return "VERDICTS";
    }

    @Override
    public String description() {
        return "A line for each mutant";
    }
}
