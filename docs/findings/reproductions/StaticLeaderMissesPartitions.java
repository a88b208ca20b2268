// A partition that is added while a static group leader restarts is not assigned.
// See ../static-leader-misses-partitions.md. The consumers' metadata.max.age.ms is 5 seconds
// instead of 5 minutes, so that the control notices the new partition soon. All other timeouts
// have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' StaticLeaderMissesPartitions.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: Partitions that are added while a static group leader restarts are not assigned
// Affected versions: 4.4.0 (we did not test other releases)
// Component: consumer
//
// Guarantee: The Javadoc of KafkaConsumer says that "each partition is assigned to exactly one
// consumer in the group".
//
// Steps: Two consumers use the classic protocol and group.instance.id, and their topic has one
// partition. The attached StaticLeaderMissesPartitions.java runs these steps and a control.
// 1. Close member a, the leader of the group.
// 2. Add a partition to the topic.
// 3. Restart a within session.timeout.ms.
//
// Expected: A rebalance assigns the new partition, as it does if the partition is added after the
// restart.
// Observed: The group is Stable with a=[0] and b=[]. Nobody reads partition 1 during the 60 s that
// the program waits, although metadata.max.age.ms is 5 s.
//
// Cause: If skipAssignment is set (KIP-814), ConsumerCoordinator.onLeaderElected sets
// assignmentSnapshot to the current metadata, which already contains the new partition.
// ConsumerCoordinator.rejoinNeededOrPending therefore finds no change.
import java.io.*;
import java.net.*;
import java.nio.file.Files;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class StaticLeaderMissesPartitions {
    enum Added { DURING_RESTART, AFTER_RESTART }

    /** Longer than session.timeout.ms, and twelve times as long as metadata.max.age.ms. */
    static final Duration WATCH = Duration.ofSeconds(60);
    static final int BROKER = freePort(), CONTROLLER = freePort();
    static final String SERVERS = "127.0.0.1:" + BROKER;
    static Admin admin;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        startNode();
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: the partition is added after the restart");
        boolean controlHolds = !leavesPartitionUnread("control", Added.AFTER_RESTART);
        System.out.println("Test: the partition is added during the restart");
        boolean shown = leavesPartitionUnread("test", Added.DURING_RESTART)
                && describe("test").groupState() == GroupState.STABLE;
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** The topic and the group have the same name. */
    static boolean leavesPartitionUnread(String topic, Added added) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        await("the broker knows the topic", () -> countPartitions(topic) == 1);
        var read = new ConcurrentSkipListSet<Integer>();
        // The first member of a group becomes its leader.
        var a = new Member("a", topic, read);
        await("a has joined", () -> a.hasJoined);
        var b = new Member("b", topic, read);
        await("b has joined", () -> b.hasJoined);

        a.close();
        System.out.println("  a, the leader, was closed");
        if (added == Added.DURING_RESTART) addPartition(topic);
        var restarted = new Member("a", topic, read);
        await("a has joined again", () -> restarted.hasJoined);
        System.out.println("  a has restarted");
        if (added == Added.AFTER_RESTART) addPartition(topic);
        return writeAndWatch(topic, read).size() < 2;
    }

    static void addPartition(String topic) throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get();
        await("the broker knows the new partition", () -> countPartitions(topic) == 2);
        System.out.println("  partition 1 was added");
    }

    static int countPartitions(String topic) throws Exception {
        var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
        return topics.get(topic).partitions().size();
    }

    /** A static member that polls in its own thread. */
    static class Member implements ConsumerRebalanceListener {
        final Thread thread;
        volatile boolean hasJoined = false, stops = false;

        Member(String name, String topic, Set<Integer> read) {
            Map<String, Object> config = Map.of("bootstrap.servers", SERVERS,
                    "group.id", topic, "group.instance.id", name, "client.id", name,
                    "auto.offset.reset", "earliest", "metadata.max.age.ms", 5000);
            thread = inBackground(() -> {
                try (var consumer = new KafkaConsumer<>(
                        config, new StringDeserializer(), new StringDeserializer())) {
                    consumer.subscribe(List.of(topic), this);
                    while (!stops) {
                        consumer.poll(Duration.ofSeconds(1)).forEach(r -> read.add(r.partition()));
                    }
                }
                return null;
            });
        }

        void close() throws InterruptedException {
            stops = true;
            thread.join();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            hasJoined = true;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    }

    static ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    /** Returns the partitions of each member, according to the coordinator. */
    static Map<String, List<Integer>> owners(String group) throws Exception {
        var owners = new TreeMap<String, List<Integer>>();
        for (var member : describe(group).members()) {
            owners.put(member.clientId(), member.assignment().topicPartitions().stream()
                    .map(TopicPartition::partition).sorted().toList());
        }
        return owners;
    }

    /** Writes a record to both partitions, and returns the partitions that the members read. */
    static Set<Integer> writeAndWatch(String topic, Set<Integer> read) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SERVERS),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, "record")).get();
            producer.send(new ProducerRecord<>(topic, 1, null, "record")).get();
        }
        await("a member reads a record", () -> !read.isEmpty());
        boolean readsAll = becomesTrue(WATCH, () -> read.size() == 2);
        System.out.println("  partitions read" + (readsAll ? "" : " in " + WATCH.toSeconds() + " s")
                + ": " + read);
        System.out.println("  the coordinator reports: " + describe(topic).groupState() + " "
                + owners(topic));
        return Set.copyOf(read);
    }

    /** Starts a node that is both the broker and the controller. */
    static void startNode() throws Exception {
        String folder = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + folder);
        var config = new Properties();
        config.put("process.roles", "broker,controller");
        config.put("node.id", "1");
        config.put("log.dirs", folder);
        config.put("listeners",
                "PLAINTEXT://127.0.0.1:" + BROKER + ",CONTROLLER://127.0.0.1:" + CONTROLLER);
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", "1@127.0.0.1:" + CONTROLLER);
        config.put("offsets.topic.replication.factor", "1");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(Uuid.randomUuid().toString()).setNodeId(1)
                .setControllerListenerName("CONTROLLER")
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM).startup();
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
                // For example, a broker does not know a new topic yet.
                if (!(failure.getCause() instanceof RetriableException)) throw failure;
            }
            Thread.sleep(250);
        }
        return false;
    }

    static Thread inBackground(Callable<?> work) {
        var thread = new Thread(() -> {
            try {
                work.call();
            } catch (Exception failure) {
                abort(failure);
            }
        });
        thread.start();
        return thread;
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
