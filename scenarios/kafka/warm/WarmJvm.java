import java.io.File;
import java.lang.invoke.*;
import java.lang.reflect.Field;
import java.nio.file.*;
import java.security.SecureRandom;
import java.util.*;
import java.util.concurrent.atomic.AtomicLong;
import java.util.jar.JarFile;

/**
 * The main class of the warm JVM. It runs the warm-up, and then waits until Assize has saved it.
 * Only a copy has the file /srv/arguments, whose lines are another main class and its arguments.
 */
public final class WarmJvm {
    private static final File ARGUMENTS = new File("/srv/arguments");

    public static void main(String[] ignored) throws Throwable {
        boolean hasHooks = WarmJvm.class.getResource("Hooks.class") != null;
        try {
            loadClasses();
            WarmUp.run();
            // The copies run this code too. Meanwhile, Java also forgets the nodes' addresses.
            for (int i = 0; i < 60; i++) {
                reseed();
                Thread.sleep(1000);
            }
            mainOf("kafka.Kafka");
        } catch (Throwable failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        System.gc();
        new File("ready").createNewFile();
        while (!ARGUMENTS.exists()) Thread.sleep(10);

        List<String> lines = Files.readAllLines(ARGUMENTS.toPath());
        if (lines.isEmpty()) System.exit(0);
        reseed();
        if (hasHooks) mainOf("Hooks").invoke(new String[0]);
        mainOf(lines.get(0)).invoke(lines.subList(1, lines.size()).toArray(new String[0]));
    }

    private static MethodHandle mainOf(String name) throws ReflectiveOperationException {
        return MethodHandles.publicLookup().findStatic(
            Class.forName(name), "main", MethodType.methodType(void.class, String[].class));
    }

    /** Also loads the classes that the warm-up does not use, but does not initialize them. */
    private static void loadClasses() throws Exception {
        for (String path : System.getProperty("java.class.path").split(":")) {
            if (!path.matches(".*/(kafka|zookeeper)[^/]*jar") || path.matches(".*(streams|tools).*"))
                continue;
            try (JarFile jar = new JarFile(path)) {
                for (var entry : Collections.list(jar.entries())) {
                    String name = entry.getName().replace('/', '.');
                    if (!name.endsWith(".class") || name.matches(".*(shaded|JsonConverter).*"))
                        continue;
                    try {
                        Class.forName(name.substring(0, name.lastIndexOf('.')), false,
                                      WarmJvm.class.getClassLoader());
                    } catch (LinkageError | ClassNotFoundException needsAnotherJar) {
                        continue;
                    }
                }
            }
        }
    }

    /** Without this, all copies would draw the same ids and the same jitter. */
    private static void reseed() throws ReflectiveOperationException {
        // This uses up the bytes of /dev/urandom that Java has buffered.
        for (int i = 0; i < 4; i++) UUID.randomUUID();
        SecureRandom source = new SecureRandom();
        Math.random();
        Collections.shuffle(new ArrayList<>());
        for (String owner : List.of("java.lang.Math$RandomNumberGeneratorHolder",
                "java.util.Collections", "java.util.concurrent.ThreadLocalRandom")) {
            for (Field field : Class.forName(owner).getDeclaredFields()) {
                if (field.getType() != Random.class && field.getType() != AtomicLong.class) continue;
                field.setAccessible(true);
                Object generator = field.get(null);
                if (generator instanceof AtomicLong) ((AtomicLong) generator).set(source.nextLong());
                if (generator instanceof Random) ((Random) generator).setSeed(source.nextLong());
            }
        }
        scala.util.Random$.MODULE$.setSeed(source.nextLong());
    }
}
