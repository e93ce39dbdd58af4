package sensornet.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiField;
import japicmp.model.JApiHasAccessModifier;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sensornet.FreePorts;

/** Compares the public types with those of each release. It calls japicmp itself, since the releases are in no Maven repository. */
class PublicTypesIT {
    private static final Path NEW_MEMBERS = Path.of("config/new-public-members.txt");
    private static final Map<OldRelease, List<JApiClass>> COMPARED = new EnumMap<>(OldRelease.class);

    @TempDir
    static Path dir;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V0_1_0")
    void nothingOfAReleaseBreaks(OldRelease release) throws IOException {
        assertEquals(List.of(), broken(release).stream().map(type -> type.getFullyQualifiedName() + ' ' + breaks(type)).toList());
    }

    private static List<String> breaks(JApiClass type) {
        return Stream.<List<? extends JApiCompatibility>>of(List.of(type, type.getSuperclass()), type.getInterfaces(),
                type.getConstructors(), type.getMethods(), type.getFields()).flatMap(List::stream)
                .filter(part -> !(part instanceof JApiHasAccessModifier member) || member.getAccessModifier().getOldModifier()
                        .map(access -> access.getLevel() >= AccessModifier.PROTECTED.getLevel()).orElse(true))
                .flatMap(part -> part.getCompatibilityChanges().stream()
                        .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                        .map(change -> change.getType() + (part instanceof JApiBehavior member ? " " + member.getName()
                                : part instanceof JApiField field ? " " + field.getName() : ""))).toList();
    }

    @Test
    void contributingListsWhatIsBrokenOfTheFirstRelease() throws IOException {
        String section = Files.readString(Path.of("CONTRIBUTING.md")).split("### What stays broken of 0.1.0")[1].split("\n#")[0];
        Set<String> listed = new TreeSet<>();
        Pattern.compile("(?m)^\\| `([a-z.]+)` \\| (.*?) \\|").matcher(section).results().forEach(row -> Pattern.compile("`(.*?)`")
                .matcher(row.group(2)).results().forEach(type -> listed.add(row.group(1) + '.' + type.group(1))));
        assertEquals(listed, names(broken(OldRelease.V0_1_0), JApiClass::getOldClass));
    }

    @Test
    void noNewPublicTypeAppearsOutsideInternal() throws IOException {
        Set<String> added = names(compared(OldRelease.V0_5_0), JApiClass::getNewClass);
        for (OldRelease release : OldRelease.values()) {
            added.removeAll(names(compared(release), JApiClass::getOldClass));
        }
        assertEquals(Set.of(), added, "make them package-private, or move them to sensornet.internal");
    }

    @Test
    void eachNewPublicMemberOfAReleasedTypeIsListedWithAReason() throws IOException {
        List<String> listed = Files.readAllLines(NEW_MEMBERS).stream().filter(line -> line.matches("[^#\\s]\\S*\\s+\\S.*"))
                .map(line -> line.split("\\s")[0]).sorted().toList();
        List<String> added = compared(OldRelease.V0_5_0).stream()
                .filter(type -> type.getOldClass().filter(PublicTypesIT::isApi).isPresent())
                .flatMap(PublicTypesIT::newMembers).sorted().toList();
        assertEquals(listed, added, "put the member on a class under sensornet.internal, or give the reason in " + NEW_MEMBERS);
    }

    /** Also those that were there, and have become visible. */
    private static Stream<String> newMembers(JApiClass type) {
        Map<String, String> now = type.getNewClass().map(PublicTypesIT::members).orElseGet(HashMap::new);
        now.keySet().removeAll(members(type.getOldClass().orElseThrow()).keySet());
        return now.values().stream();
    }

    /** The names of the public and protected members, by their signatures. */
    private static Map<String, String> members(CtClass type) {
        return Stream.<CtMember>concat(Stream.of(type.getDeclaredBehaviors()), Stream.of(type.getDeclaredFields()))
                .filter(member -> Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()))
                .collect(Collectors.toMap(member -> member.getName() + member.getSignature(),
                        member -> (type.getSimpleName() + '#' + member.getName()).replace('$', '.')));
    }

    @Test
    void aProgramOfTheFirstReleaseStartsAPeerAndReadsItsReadings() throws IOException, InterruptedException {
        Path source = Files.copy(Path.of("src/test/resources/ProgramOfFirstRelease.txt"), dir.resolve("Program.java"));
        tool("javac", "-proc:none", "-cp", OldRelease.V0_1_0.classes().toString(), source.toString());
        Path output = dir.resolve("output");
        Process program = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                dir + File.pathSeparator + Path.of("target", "peer.jar"), "Program", dir.toString(), "" + FreePorts.next(),
                "" + FreePorts.next()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            program.waitFor(2, TimeUnit.MINUTES);
            assertTrue(Files.readString(output).contains("result [4.5, 60, , true, false]"), Files.readString(output));
        } finally {
            program.destroyForcibly();
        }
    }

    private static List<JApiClass> broken(OldRelease release) throws IOException {
        return compared(release).stream().filter(type -> type.getOldClass().filter(PublicTypesIT::isApi).isPresent())
                .filter(type -> !breaks(type).isEmpty()).toList();
    }

    private static Set<String> names(List<JApiClass> types, Function<JApiClass, Optional<CtClass>> side) {
        return types.stream().flatMap(type -> side.apply(type).stream()).filter(PublicTypesIT::isApi)
                .map(type -> type.getName().replace('$', '.')).collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isApi(CtClass type) {
        try {
            return Modifier.isPublic(type.getModifiers()) && !type.getName().startsWith("sensornet.internal.")
                    && (type.getDeclaringClass() == null || isApi(type.getDeclaringClass()));
        } catch (NotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static List<JApiClass> compared(OldRelease release) throws IOException {
        if (!COMPARED.containsKey(release)) {
            Path present = Path.of("target", "classes");
            JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
            options.setAccessModifier(AccessModifier.PROTECTED);
            options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
            options.setOldClassPath(List.of(release.classes().toString(), release.libraries().toString()));
            options.setNewClassPath(List.of(present.toString(), release.libraries().toString()));
            COMPARED.put(release, new JarArchiveComparator(options).compare(archive(release.classes()), archive(present)));
        }
        return COMPARED.get(release);
    }

    private static JApiCmpArchive archive(Path classes) {
        Path jar = dir.resolve(classes.getFileName() + ".jar");
        tool("jar", "c0f", jar.toString(), "-C", classes.toString(), "sensornet");
        return new JApiCmpArchive(jar.toFile(), "0");
    }

    private static void tool(String name, String... args) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, args));
    }
}
