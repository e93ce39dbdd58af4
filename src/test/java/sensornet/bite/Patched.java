package sensornet.bite;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;

/**
 * The simulation over the product with a defect in it. All classes of the product and of the simulation are loaded
 * anew, the patched ones first; libraries are shared.
 */
final class Patched implements AutoCloseable {
    static final Path SOURCES = Path.of("src/main/java/sensornet");
    private static final List<Path> CLASSES = List.of(Path.of("target/classes"), Path.of("target/test-classes"));

    private final Path directory;
    private final Loader loader;
    private final LongFunction<String> probe;

    private static final class Loader extends URLClassLoader {
        Loader(URL[] urls) {
            super(urls, Patched.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                if (!name.startsWith("sensornet.")) {
                    return super.loadClass(name, resolve);
                }
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }

    private Patched(Path directory) throws ReflectiveOperationException, MalformedURLException {
        this.directory = directory;
        List<URL> urls = new ArrayList<>();
        urls.add(directory.toUri().toURL());
        for (Path classes : CLASSES) {
            urls.add(classes.toUri().toURL());
        }
        loader = new Loader(urls.toArray(URL[]::new));
        @SuppressWarnings("unchecked")
        LongFunction<String> created = (LongFunction<String>) loader.loadClass("sensornet.sim.SeedProbe")
                .getConstructor().newInstance();
        probe = created;
    }

    /** The product as it is. */
    static Patched nothing() throws IOException, ReflectiveOperationException {
        return new Patched(Files.createTempDirectory("bite"));
    }

    static Patched with(Defect defect) throws IOException, ReflectiveOperationException {
        Path directory = Files.createTempDirectory("bite");
        List<String> arguments = new ArrayList<>(List.of("-nowarn", "-proc:none", "-g:none", "--release", "25", "-d",
                directory.toString(), "-cp", CLASSES.get(0) + System.getProperty("path.separator")
                        + System.getProperty("java.class.path")));
        for (Map.Entry<String, String> source : defect.apply(SOURCES).entrySet()) {
            Path file = directory.resolve(source.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.getValue());
            arguments.add(file.toString());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (compiler.run(null, output, output, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("defect " + defect.name() + " does not compile:\n" + output);
        }
        return new Patched(directory);
    }

    /** Runs that seed of the defect's general check. Returns what it breaks, or null if it breaks nothing. */
    String breaks(Defect defect, long seed) throws ReflectiveOperationException {
        return defect.check() == null ? probe.apply(seed) : failure(method(defect.check(), long.class), null, seed);
    }

    /** Runs a test method over the patched classes. Returns what it says if it fails, else null. */
    String fails(String test) throws ReflectiveOperationException {
        Method method = method(test);
        Constructor<?> constructor = method.getDeclaringClass().getDeclaredConstructor();
        constructor.setAccessible(true);
        Object instance = constructor.newInstance();
        for (Method each : method.getDeclaringClass().getDeclaredMethods()) {
            if (each.isAnnotationPresent(BeforeEach.class)) {
                each.setAccessible(true);
                each.invoke(instance);
            }
        }
        return failure(method, instance);
    }

    /** Calls a static method that takes a command line and returns an exit code. */
    int exitCode(String main, String... args) throws ReflectiveOperationException {
        return (int) method(main, String[].class).invoke(null, (Object) args);
    }

    private Method method(String name, Class<?>... parameters) throws ReflectiveOperationException {
        Class<?> type = loader.loadClass("sensornet." + name.substring(0, name.indexOf('#')));
        Method method = type.getDeclaredMethod(name.substring(name.indexOf('#') + 1), parameters);
        method.setAccessible(true);
        return method;
    }

    private static String failure(Method method, Object target, Object... arguments) throws IllegalAccessException {
        try {
            method.invoke(target, arguments);
            return null;
        } catch (InvocationTargetException e) {
            return String.valueOf(e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
