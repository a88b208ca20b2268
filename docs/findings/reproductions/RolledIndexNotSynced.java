// After a power loss, retention deletes a segment that the broker has just rolled.
// See ../rolled-index-not-synced.md. All timeouts and intervals have their default values.
//
// A program cannot cut the power. This one records which files the broker syncs, and starts the
// broker on a copy of its folder in which the unsynced changes of one time index are undone.
//
// Run it with Java 17 or later and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' RolledIndexNotSynced.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: The time index of a rolled segment is not synced if the log is flushed already, so a
// power loss lets retention delete the segment
// Affected versions: 4.4.0 (we did not test other releases)
// Component: log
//
// Guarantee: Kafka's design says that "a committed message will not be lost, as long as there is at
// least one in sync replica alive, at all times".
//
// Steps: The topic has flush.messages=1. The attached RolledIndexNotSynced.java runs these steps
// and a control. It emulates the power loss.
// 1. Write some records, and wait until recovery-point-offset-checkpoint has the log end offset.
// 2. Write a record that rolls the segment.
// 3. Cut the power before the operating system has written the old segment's time index.
// 4. Start the broker, and wait for the first check of the retention.
//
// Expected: The records stay for retention.ms, which is seven days.
// Observed: The broker deletes the old segment, and logs largestRecordTimestamp=0. If it becomes
// the leader, the other replicas follow its log start offset.
//
// Cause: UnifiedLog.roll appends to the time index, trims it, and schedules
// flushUptoOffsetExclusive. That call does nothing, because the recovery point equals the base
// offset of the new segment. The segment is not recovered either, so its last index entry is the
// preallocated zeros. The fix of KAFKA-20979 covers only a clean shutdown. KAFKA-10207 and
// KAFKA-19200 describe the same state of the index.
import java.io.*;
import java.net.ServerSocket;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class RolledIndexNotSynced {
    /** The value of flush.messages by topic. The control has one unsynced record at the roll. */
    static final Map<String, String> TOPICS = new TreeMap<>(Map.of("control", "2", "test", "1"));
    static final Duration SEGMENT_TIME = Duration.ofSeconds(20);
    static final int BROKER = freePort(), CONTROLLER = freePort();
    static final Map<String, Object> CLIENT = Map.of("bootstrap.servers", "127.0.0.1:" + BROKER);

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        Path folder = Files.createTempDirectory("kafka");
        System.out.println("Kafka stores its data in " + folder);
        Path before = folder.resolve("before"), after = folder.resolve("after");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(Uuid.randomUuid().toString()).setNodeId(1)
                .setControllerListenerName("CONTROLLER")
                .addDirectory(before.toString()).setMetadataLogDirectory(before.toString()).run();
        KafkaRaftServer node = startNode(before);
        writeAndLosePower(before, after);
        node.shutdown();
        node.awaitShutdown();

        startNode(after);
        System.out.println("The broker has started again, and the retention is seven days");
        try (var admin = Admin.create(CLIENT)) {
            // The first check of the retention comes 30 s after the start, and covers both topics.
            boolean shown = becomesTrue(Duration.ofMinutes(2), () -> logStart(admin, "test") > 0);
            Thread.sleep(5000);
            for (String topic : TOPICS.keySet()) {
                System.out.println("  " + topic + ": the log starts at " + logStart(admin, topic));
            }
            boolean controlHolds = logStart(admin, "control") == 0;
            System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                    + ", and the control " + (controlHolds ? "held" : "failed"));
            System.exit(shown && controlHolds ? 0 : 1);
        }
    }

    /** Writes four records to each topic. `after` gets what a power loss can leave of `before`. */
    static void writeAndLosePower(Path before, Path after) throws Exception {
        var indexesBeforeRoll = new HashMap<String, byte[]>();
        Path events = before.resolveSibling("syncs.jfr");
        try (var admin = Admin.create(CLIENT); var recording = new Recording();
                var producer = new KafkaProducer<>(CLIENT, new StringSerializer(),
                        new StringSerializer())) {
            for (String topic : TOPICS.keySet()) {
                var config = Map.of("flush.messages", TOPICS.get(topic),
                        "segment.ms", Long.toString(SEGMENT_TIME.toMillis()));
                var created = new NewTopic(topic, 1, (short) 1).configs(config);
                admin.createTopics(List.of(created)).all().get();
                for (int i = 0; i < 3; ++i) producer.send(new ProducerRecord<>(topic, "old")).get();
                indexesBeforeRoll.put(topic, Files.readAllBytes(firstTimeIndex(before, topic)));
            }
            Thread.sleep(SEGMENT_TIME.toMillis() + 1000);
            Path checkpoint = before.resolve("recovery-point-offset-checkpoint");
            await("the recovery points are written",
                    () -> Files.readAllLines(checkpoint).contains("test 0 3"));

            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            for (String topic : TOPICS.keySet()) {
                producer.send(new ProducerRecord<>(topic, "new")).get();
            }
            Thread.sleep(5000); // The broker syncs a rolled segment in the background.
            recording.dump(events);
        }
        var synced = new HashSet<String>();
        RecordingFile.readAllEvents(events).forEach(each -> synced.add(each.getString("path")));
        try (var files = Files.walk(before)) {
            for (Path file : files.toList()) {
                Files.copy(file, after.resolve(before.relativize(file)));
            }
        }
        System.out.println("Each topic has three records, and a fourth has rolled the segment");
        for (String topic : TOPICS.keySet()) {
            Path index = firstTimeIndex(before, topic);
            boolean isSynced = synced.contains(index.toString());
            byte[] old = indexesBeforeRoll.get(topic);
            System.out.printf("  %s: the time index has shrunk from %d to %d bytes, %s a sync%n",
                    topic, old.length, Files.size(index), isSynced ? "with" : "without");
            if (!isSynced) Files.write(firstTimeIndex(after, topic), old);
        }
    }

    static Path firstTimeIndex(Path folder, String topic) {
        return folder.resolve(topic + "-0").resolve("00000000000000000000.timeindex");
    }

    static long logStart(Admin admin, String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        var offsets = admin.listOffsets(Map.of(partition, OffsetSpec.earliest()));
        return offsets.partitionResult(partition).get().offset();
    }

    /** Starts a node that is both the broker and the controller. */
    static KafkaRaftServer startNode(Path folder) {
        var config = new Properties();
        config.put("process.roles", "broker,controller");
        config.put("node.id", "1");
        config.put("log.dirs", folder.toString());
        config.put("listeners",
                "PLAINTEXT://127.0.0.1:" + BROKER + ",CONTROLLER://127.0.0.1:" + CONTROLLER);
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", "1@127.0.0.1:" + CONTROLLER);
        var node = new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM);
        node.startup();
        return node;
    }

    static void await(String event, Callable<Boolean> condition) throws Exception {
        if (!becomesTrue(Duration.ofMinutes(2), condition)) {
            throw new IllegalStateException("Timed out while waiting until " + event);
        }
    }

    static boolean becomesTrue(Duration limit, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (System.nanoTime() - start < limit.toNanos()) {
            try {
                if (condition.call()) return true;
            } catch (ExecutionException failure) {
                // For example, the partition has no leader yet.
                if (!(failure.getCause() instanceof RetriableException)) throw failure;
            }
            Thread.sleep(250);
        }
        return false;
    }

    static void abort(Throwable failure) {
        failure.printStackTrace();
        System.out.println("RESULT: unknown, because a step failed");
        System.exit(2);
    }

    static int freePort() {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
