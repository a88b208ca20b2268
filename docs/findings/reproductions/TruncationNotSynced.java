// After a power loss, a replica keeps a record that it had truncated, and loses a committed one.
// See ../truncation-not-synced.md. All timeouts have their default values.
//
// A program cannot cut the power. This one records which files a broker syncs, and starts that
// broker on a copy of its folder in which the unsynced changes of one segment are undone.
//
// Run it with Java 17 or later and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' TruncationNotSynced.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: A truncation is not synced before the next leader epoch is, so a replica can diverge
// unnoticed after a power loss
// Affected versions: 4.4.0 (we did not test other releases)
// Component: log, replication
//
// Guarantee: Kafka's design says that "a committed message will not be lost, as long as there is at
// least one in sync replica alive, at all times".
//
// Steps: The attached TruncationNotSynced.java runs these steps and a control. It emulates a power
// loss that POSIX permits. We did not test a real file system.
// 1. Stop the leader cleanly while it has an uncommitted record at offset 1. Another broker leads.
// 2. Start the former leader, which truncates that record. Write a record with acks=all.
// 3. Cut its power, so that the segment is as after step 1, but leader-epoch-checkpoint is not.
// 4. Start it, wait until it is in the ISR, make it the leader, and read offset 1.
//
// Expected: The consumer receives the acknowledged record.
// Observed: The consumer receives the uncommitted record, and the replicas differ permanently.
//
// Cause: FileRecords.truncateTo does not sync, but LeaderEpochFileCache.assign does. Recovery keeps
// an epoch that starts below the log end, although the record at that offset has an older epoch.
// The leader therefore finds no divergence.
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
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class TruncationNotSynced {
    /** The control syncs each record. The other topic has Kafka's default. */
    static final Map<String, Map<String, String>> TOPICS = new TreeMap<>(Map.of(
            "control", Map.of("min.insync.replicas", "2", "flush.messages", "1"),
            "test", Map.of("min.insync.replicas", "2")));
    /** The ports by node id. Node 0 is the controller. */
    static final int[] PORTS = {freePort(), freePort(), freePort()};
    static final String SERVERS = "127.0.0.1:" + PORTS[1] + ",127.0.0.1:" + PORTS[2];
    static final KafkaRaftServer[] nodes = new KafkaRaftServer[PORTS.length];
    static Admin admin;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        Path folder = Files.createTempDirectory("kafka");
        System.out.println("Kafka stores its data in " + folder);
        String cluster = Uuid.randomUuid().toString();
        for (int id = 0; id < nodes.length; ++id) {
            String own = folder.resolve("node-" + id).toString();
            new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                    .setClusterId(cluster).setNodeId(id).setControllerListenerName("CONTROLLER")
                    .addDirectory(own).setMetadataLogDirectory(own).run();
            start(id, Path.of(own));
        }
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));
        for (var topic : TOPICS.entrySet()) {
            var created = new NewTopic(topic.getKey(), Map.of(0, List.of(1, 2)));
            admin.createTopics(List.of(created.configs(topic.getValue()))).all().get();
        }
        write("first", "all");
        stop(2);
        awaitState(1, 1);
        write("uncommitted", "1");
        stop(1);
        start(2, folder.resolve("node-2"));
        awaitState(2, 1);
        System.out.println("Broker 1 has stopped with an uncommitted record, and broker 2 leads");

        rejoinAndLosePower(folder.resolve("node-1"), folder.resolve("copy"));
        start(1, folder.resolve("copy"));
        awaitState(2, 2);
        admin.electLeaders(ElectionType.PREFERRED, null).all().get();
        awaitState(1, 2);
        System.out.println("Broker 1 has lost power, rejoined the ISR, and leads again");
        for (String topic : TOPICS.keySet()) System.out.println("  " + topic + ": " + read(topic));
        boolean shown = !read("test").contains("committed");
        boolean controlHolds = read("control").equals(List.of("first", "committed"));
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** Lets broker 1 copy a committed record. `after` gets what a power loss can leave. */
    static void rejoinAndLosePower(Path before, Path after) throws Exception {
        var oldSegments = new HashMap<String, byte[]>();
        for (String topic : TOPICS.keySet()) {
            oldSegments.put(topic, Files.readAllBytes(segment(before, topic)));
        }
        Path events = before.resolveSibling("syncs.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            start(1, before);
            awaitState(2, 2);
            write("committed", "all");
            Thread.sleep(5000); // The broker syncs some files in the background.
            recording.dump(events);
        }
        var synced = new HashSet<String>();
        RecordingFile.readAllEvents(events).forEach(each -> synced.add(each.getString("path")));
        try (var files = Files.walk(before)) {
            for (Path file : files.toList()) {
                Files.copy(file, after.resolve(before.relativize(file)));
            }
        }
        stop(1);
        awaitState(2, 1);
        System.out.println("Broker 1 has truncated that record, and copied a committed one");
        for (String topic : TOPICS.keySet()) {
            boolean isSynced = synced.contains(segment(before, topic).toString());
            System.out.printf("  %s: the segment was %ssynced%n", topic, isSynced ? "" : "not ");
            if (!isSynced) Files.write(segment(after, topic), oldSegments.get(topic));
        }
    }

    static Path segment(Path folder, String topic) {
        return folder.resolve(topic + "-0").resolve("00000000000000000000.log");
    }

    /** Writes the value to each topic. */
    static void write(String value, String acks) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", SERVERS, "acks", acks);
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (String topic : TOPICS.keySet()) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
    }

    static List<String> read(String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", SERVERS);
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            var values = new ArrayList<String>();
            while (values.size() < 2) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    /** Waits until both topics have this leader, and an ISR of this size. */
    static void awaitState(int leader, int inSync) throws Exception {
        await("broker " + leader + " leads an ISR of " + inSync, () -> admin
                .describeTopics(TOPICS.keySet()).allTopicNames().get().values().stream()
                .map(topic -> topic.partitions().get(0))
                .allMatch(each -> each.leader() != null && each.leader().id() == leader
                        && each.isr().size() == inSync));
    }

    static void start(int id, Path folder) {
        var config = new Properties();
        config.put("process.roles", id == 0 ? "controller" : "broker");
        config.put("node.id", Integer.toString(id));
        config.put("log.dirs", folder.toString());
        config.put("listeners",
                (id == 0 ? "CONTROLLER" : "PLAINTEXT") + "://127.0.0.1:" + PORTS[id]);
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", "0@127.0.0.1:" + PORTS[0]);
        config.put("log.cleaner.dedupe.buffer.size", "4194304"); // This only saves memory.
        nodes[id] = new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM);
        nodes[id].startup();
    }

    static void stop(int id) {
        nodes[id].shutdown();
        nodes[id].awaitShutdown();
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
