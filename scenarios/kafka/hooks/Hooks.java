import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The methods that rewritten jars call. They talk to Assize through a mapped file, whose layout is
 * in hook_file.cpp. A call that stalls no thread makes no system call, so it cannot change the run.
 * Under the supervisor only one thread runs at a time, so nothing here needs a lock.
 */
public final class Hooks {
    static final int MAX_PLACES = 1 << 14, MAX_PROBES = 1 << 19;
    private static final int TRAP_BYTES = 1024, VISITS_LEFT = 0, HELD_AT = 4, PROCESS = 8,
        THREAD = 72, TARGETS = 256;
    private static final int MASKS = 64 * TRAP_BYTES, VISITED = MASKS + 8 * MAX_PLACES,
        PROBES = VISITED + MAX_PLACES;

    private static final boolean[] IS_REPORTED = new boolean[MAX_PROBES];
    private static ByteBuffer file;  // Null in a tool, such as the one that formats a disk.
    private static String process;

    static {
        main(null);
    }

    /** Maps the file. A copy of the warm JVM calls this again, to get the file of its own run. */
    public static void main(String[] ignored) {
        if (!new File("/srv/hooks").exists()) return;
        try (RandomAccessFile opened = new RandomAccessFile("/srv/hooks", "rw")) {
            process = Files.readString(Path.of("/srv/name"));
            file = opened.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, PROBES + MAX_PROBES)
                .order(ByteOrder.nativeOrder());
            Arrays.fill(IS_REPORTED, false);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Records one of JaCoCo's probes in the file, where it survives the death of the JVM. */
    public static void probe(int probe) {
        if (!IS_REPORTED[probe]) report(probe);
    }

    private static void report(int probe) {
        IS_REPORTED[probe] = true;
        if (file != null) file.put(PROBES + probe, (byte) 1);
    }

    /** Counts a visit of a place in each trap that is set there. */
    public static void visit(int place) {
        if (file == null) return;
        file.put(VISITED + place, (byte) 1);
        for (long traps = file.getLong(MASKS + 8 * place); traps != 0; traps &= traps - 1) {
            int trap = Long.numberOfTrailingZeros(traps) * TRAP_BYTES;
            int left = file.getInt(trap + VISITS_LEFT);
            if (left == 0 || !isTarget(trap + TARGETS)) continue;
            file.putInt(trap + VISITS_LEFT, left - 1);
            if (left > 1) continue;
            hold(trap, place);
            return;
        }
    }

    /** Searches a list in which a space follows each name, without allocating any memory. */
    private static boolean isTarget(int list) {
        for (int matched = 0; file.get(list) != 0; list++) {
            byte next = file.get(list);
            if (next == ' ' && matched == process.length()) return true;
            boolean goesOn = matched >= 0 && matched < process.length() && next == process.charAt(matched);
            matched = next == ' ' ? 0 : goesOn ? matched + 1 : -1;
        }
        return false;
    }

    private static void hold(int trap, int place) {
        write(trap + PROCESS, THREAD - PROCESS, process);
        write(trap + THREAD, TARGETS - THREAD, Thread.currentThread().getName());
        file.putInt(trap + HELD_AT, place + 1);
        boolean wasInterrupted = false;
        while (file.getInt(trap + HELD_AT) == place + 1) {
            try {
                Thread.sleep(5);
            } catch (InterruptedException interrupt) {
                wasInterrupted = true;  // A thread that the system has stalled notices it later.
            }
        }
        if (wasInterrupted) Thread.currentThread().interrupt();
    }

    private static void write(int at, int room, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < Math.min(bytes.length, room - 1); i++) file.put(at + i, bytes[i]);
    }
}
