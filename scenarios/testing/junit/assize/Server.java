package assize;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code assize serve} as a child process on free ports. It ends with stop(), or with the JVM. */
final class Server {
    private static final int TIMEOUT_S = 60;  // For the start, and for the end.
    private static final Pattern VARIABLE = Pattern.compile("(?m)^([A-Z_]+)=(.*)\n");

    private final String program = System.getenv().getOrDefault("ASSIZE_PROGRAM", "assize");
    private final Path out;
    private final Path log;  // A pipe would stop the session once it is full.
    private final Process process;
    final Map<String, String> environment;

    /** Returns when the cluster is ready. */
    Server(List<String> arguments) throws IOException, InterruptedException {
        String parent = System.getProperty("assize.out", System.getProperty("java.io.tmpdir"));
        // The path is absolute, so that the path of a report can be opened from any folder.
        out = Files.createTempDirectory(Files.createDirectories(Path.of(parent)), "assize")
                .toAbsolutePath();
        log = out.resolve("serve.log");
        List<String> command = new ArrayList<>(List.of(
                program, "serve", "--port", "0", "--until-eof", "--out", out.toString()));
        command.addAll(arguments);
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(log.toFile()).start();
        } catch (IOException error) {
            remove(out);
            throw new IllegalStateException("cannot start " + command.get(0)
                    + "; install it, or set ASSIZE_PROGRAM to its path", error);
        }
        long began = System.nanoTime();
        while (!variables().containsKey("ASSIZE_TOKEN")) {
            boolean isLate = System.nanoTime() - began > TimeUnit.SECONDS.toNanos(TIMEOUT_S);
            if (process.waitFor(1, TimeUnit.MILLISECONDS) || isLate) throw ended("did not start");
        }
        environment = variables();
    }

    boolean isRunning() {
        return process.isAlive();
    }

    /** Ends a session that no test uses, and removes all but the runs that tests have kept. */
    void stop() throws IOException, InterruptedException {
        if (!isRunning()) return;
        end();
        removeLastRun();
    }

    /** Removes the log and the last run of a session that has ended. */
    void removeLastRun() throws IOException {
        Path latest = out.resolve("latest");
        if (Files.exists(latest)) remove(latest.toRealPath());
        Files.deleteIfExists(latest);
        Files.delete(log);
        out.toFile().delete();  // Does nothing unless it is empty.
    }

    /** Returns the path of the report that the session writes when it ends. */
    Path report() {
        return out.resolve("latest/report.html");
    }

    /** Returns the output after the variables, which ends with the verdict after end(). */
    String verdict() throws IOException {
        return output().replaceFirst("(?s).*ASSIZE_TOKEN=[^\n]*\n", "");
    }

    /** Returns the final result of the requests so far, while the session continues. */
    String replay(String verdictSoFar, String option) throws IOException, InterruptedException {
        String arguments = Cluster.member(verdictSoFar, "reproduce").substring("assize".length());
        Process replay = new ProcessBuilder("sh", "-c", "\"$0\"" + arguments + " " + option, program)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String result = new String(replay.getInputStream().readAllBytes(), UTF_8);
        if (!result.isEmpty()) return result;
        throw new IllegalStateException("assize" + arguments + " ended with " + replay.waitFor());
    }

    /** Ends a session that has failed, and returns an exception with its last lines. */
    IllegalStateException ended(String what) throws IOException, InterruptedException {
        int exitCode = end();
        List<String> lines = List.of(output().split("\n"));
        return new IllegalStateException("assize serve " + what + " (exit code " + exitCode + "):\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - 50), lines.size())));
    }

    static void remove(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
        }
    }

    /** Ends the session, and returns its exit code. */
    int end() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) process.destroyForcibly();
        return process.waitFor();
    }

    private String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    private Map<String, String> variables() throws IOException {
        return VARIABLE.matcher(output()).results().collect(
                Collectors.toUnmodifiableMap(each -> each.group(1), each -> each.group(2)));
    }
}
