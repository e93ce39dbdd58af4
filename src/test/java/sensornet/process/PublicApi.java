package sensornet.process;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what would keep a program that was compiled against one release from linking with another. */
final class PublicApi {
    private PublicApi() {
    }

    /** One line for each difference, which begins with the name of its class. */
    static List<String> breaks(List<Class<?>> before, ClassLoader now) {
        List<String> breaks = new ArrayList<>();
        for (Class<?> old : before) {
            try {
                breaks(old, Class.forName(old.getName(), false, now)).forEach(line -> breaks.add(old.getName() + ": " + line));
            } catch (ClassNotFoundException e) {
                breaks.add(old.getName() + ": the class is gone");
            }
        }
        return breaks;
    }

    static List<String> breaks(Class<?> old, Class<?> now) {
        Set<String> offered = offers(now);
        List<String> breaks = new ArrayList<>(offers(old).stream().filter(o -> !offered.contains(o)).map(o -> "lacks " + o).toList());
        if (canBeExtended(old)) {
            Set<String> demanded = demands(old);
            demands(now).stream().filter(d -> !demanded.contains(d)).forEach(d -> breaks.add("a subclass must now implement " + d));
        }
        return breaks;
    }

    /** The classes in a directory that another package can name. */
    static List<Class<?>> classesIn(Path directory, ClassLoader loader) throws IOException, ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) {
                String name = directory.relativize(file).toString().replaceFirst("\\.class$", "").replaceAll("[/\\\\]", ".");
                classes.add(Class.forName(name, false, loader));
            }
        }
        return classes.stream().filter(PublicApi::isPublic).toList();
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers()) && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()));
    }

    private static boolean canBeExtended(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers()) && !type.isSealed() && (type.isInterface() || type.getConstructors().length > 0);
    }

    private static Set<String> offers(Class<?> type) {
        Set<String> offers = new TreeSet<>();
        if (isPublic(type)) {
            offers.add(type.isInterface() ? "public interface" : "public class");
        }
        if (canBeExtended(type)) {
            offers.add("the right to extend it");
        }
        addSupertypes(type, offers);
        for (Constructor<?> constructor : type.getConstructors()) {
            offers.add("constructor" + parameters(constructor.getParameterTypes()));
        }
        for (Method method : type.getMethods()) {
            offers.add(signature(method));
        }
        for (Field field : type.getFields()) {
            offers.add(scope(field.getModifiers()) + field.getType().getTypeName() + " " + field.getName());
        }
        return offers;
    }

    private static void addSupertypes(Class<?> type, Set<String> offers) {
        Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces())).forEach(parent -> {
            // A record may become a class: no program gains from the supertype that the compiler gave it.
            if (isPublic(parent) && parent != Record.class) {
                offers.add("supertype " + parent.getName());
            }
            addSupertypes(parent, offers);
        });
    }

    private static Set<String> demands(Class<?> type) {
        return Arrays.stream(type.getMethods()).filter(m -> Modifier.isAbstract(m.getModifiers())).map(PublicApi::signature)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String signature(Method method) {
        return scope(method.getModifiers()) + method.getReturnType().getTypeName() + " " + method.getName()
                + parameters(method.getParameterTypes());
    }

    private static String scope(int modifiers) {
        return Modifier.isStatic(modifiers) ? "static " : "";
    }

    private static String parameters(Class<?>[] types) {
        return Arrays.stream(types).map(Class::getTypeName).collect(Collectors.joining(", ", "(", ")"));
    }
}
