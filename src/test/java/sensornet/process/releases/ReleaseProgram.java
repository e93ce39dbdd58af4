package sensornet.process.releases;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import sensornet.cli.PeerCommand;
import sensornet.process.Jar;
import sensornet.process.PeerProcess;
import sensornet.process.ReleaseBuild;

/**
 * The program of one release. Its peers are real processes. Its commands run in this process, in a class loader of their own, because
 * starting Java takes much longer than a command.
 */
final class ReleaseProgram {
    private static ReleaseProgram last;
    private static ReleaseProgram current;

    private final PeerProcess.Launch launch;
    private final List<URL> urls = new ArrayList<>();
    private final ClassLoader sharedLoader;

    /** Runs a command with the classes of the loader that has loaded it. So it may exchange only the JDK's types with its caller. */
    public static final class Runner implements Function<List<String>, List<String>> {
        /** Returns the exit code, the standard output and the standard error. */
        @Override
        public List<String> apply(List<String> words) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            PeerCommand command = new PeerCommand(config -> 0, new PrintStream(out, true, StandardCharsets.UTF_8),
                    new PrintStream(err, true, StandardCharsets.UTF_8));
            int code = command.execute(words, Map.of());
            return List.of(Integer.toString(code), out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    private ReleaseProgram(PeerProcess.Launch launch, Path... classPath) throws IOException {
        this.launch = launch;
        for (Path entry : classPath) {
            urls.add(entry.toUri().toURL());
        }
        urls.add(Runner.class.getProtectionDomain().getCodeSource().getLocation());
        sharedLoader = newLoader();
    }

    private URLClassLoader newLoader() {
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Returns the last release, or skips the test if the git history lacks it. */
    static synchronized ReleaseProgram last() throws IOException {
        if (last == null) {
            last = new ReleaseProgram(ReleaseBuild.LAST.launch(), ReleaseBuild.LAST.classes(), ReleaseBuild.LAST.libraries());
        }
        return last;
    }

    static synchronized ReleaseProgram current() throws IOException {
        if (current == null) {
            current = new ReleaseProgram(PeerProcess.Launch.PLAIN, Path.of("target", "peer-bridges.jar"));
        }
        return current;
    }

    PeerProcess.Launch launch() {
        return launch;
    }

    /** Runs a command that reads no standard input and starts no peer. */
    Jar.Ended run(String... words) {
        return run(sharedLoader, words);
    }

    /** Replaces this process's standard input while the command runs, so no other command may run meanwhile. */
    Jar.Ended runWithInput(String input, String... words) throws IOException {
        InputStream own = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        // The program keeps the stream that it finds when its classes are loaded.
        try (URLClassLoader loader = newLoader()) {
            return run(loader, words);
        } finally {
            System.setIn(own);
        }
    }

    private Jar.Ended run(ClassLoader loader, String... words) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(loader); // Services, such as the bridges' commands, are looked up there.
        try {
            List<String> result = runner(loader).apply(List.of(words));
            return new Jar.Ended(Integer.parseInt(result.get(0)), result.get(1), result.get(2));
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    @SuppressWarnings("unchecked")
    private Function<List<String>, List<String>> runner(ClassLoader loader) {
        try {
            return (Function<List<String>, List<String>>) loader.loadClass(Runner.class.getName()).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("the commands of " + this + " cannot be loaded", e);
        }
    }

    @Override
    public String toString() {
        return launch.program().toString();
    }
}
