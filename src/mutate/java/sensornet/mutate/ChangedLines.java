package sensornet.mutate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.plugin.Feature;

/** Lets PIT try only the mutants in the lines that {@code scripts/mutate.sh} lists. By itself, PIT tries all of a class. */
public final class ChangedLines implements MutationInterceptorFactory, MutationInterceptor {
    private final Set<String> changed;

    public ChangedLines() {
        try {
            changed = Set.copyOf(Files.readAllLines(Path.of(System.getProperty("mutate.lines"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Such as {@code src/main/java/sensornet/replication/order/Outbox.java:42}. */
    static String place(MutationDetails mutant) {
        String directory = mutant.getClassName().getPackage().asInternalName();
        return "src/main/java/" + directory + "/" + mutant.getFilename() + ":" + mutant.getLineNumber();
    }

    @Override
    public Collection<MutationDetails> intercept(Collection<MutationDetails> mutants, Mutater mutater) {
        return mutants.stream().filter(mutant -> changed.contains(place(mutant))).toList();
    }

    @Override
    public InterceptorType type() {
        return InterceptorType.FILTER;
    }

    @Override
    public void begin(ClassTree type) {
    }

    @Override
    public void end() {
    }

    @Override
    public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
        return this;
    }

    @Override
    public Feature provides() {
        return Feature.named("CHANGED_LINES").withOnByDefault(true).withDescription(description());
    }

    @Override
    public String description() {
        return "Only mutants in changed lines";
    }
}
