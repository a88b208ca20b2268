// A clean restart of a static member during a cooperative rebalance leaves a partition unread.
// See ../static-member-skips-second-round.md. All timeouts have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' StaticMemberSkipsSecondRound.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: A restart of a static member during a cooperative rebalance leaves a partition
// unassigned
// Affected versions: 4.4.0 (we did not test other releases)
// Component: group-coordinator, consumer
//
// Guarantee: The Javadoc of KafkaConsumer says that "each partition is assigned to exactly one
// consumer in the group".
//
// Steps: The consumers use the classic protocol, group.instance.id and CooperativeStickyAssignor.
// The attached StaticMemberSkipsSecondRound.java runs these steps and a control.
// 1. Member a owns both partitions of a topic, and member b joins.
// 2. Close a after it has revoked a partition, but before it joins again.
// 3. Restart a within session.timeout.ms.
//
// Expected: A second round of the rebalance assigns the revoked partition to b.
// Observed: The group is Stable with a=[0] and b=[]. Nobody reads partition 1 during the 60 s that
// the program waits.
//
// Cause: ConsumerCoordinator.onJoinComplete requests the second round only in the memory of the
// consumer that has revoked a partition.
// GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin lets that consumer's successor
// into the Stable group without a rebalance.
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
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class StaticMemberSkipsSecondRound {
    enum Membership { STATIC, DYNAMIC }

    /** Longer than session.timeout.ms, so the session of the stopped consumer would expire. */
    static final Duration WATCH = Duration.ofSeconds(60);
    static final int BROKER = freePort(), CONTROLLER = freePort();
    static final String SERVERS = "127.0.0.1:" + BROKER;
    static Admin admin;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        startNode();
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: the members are dynamic");
        boolean controlHolds = !leavesPartitionUnread("control", Membership.DYNAMIC);
        System.out.println("Test: the members are static");
        boolean shown = leavesPartitionUnread("test", Membership.STATIC)
                && describe("test").groupState() == GroupState.STABLE;
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** The topic and the group have the same name. */
    static boolean leavesPartitionUnread(String topic, Membership membership) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
        var read = new ConcurrentSkipListSet<Integer>();
        var a = new Member("a", topic, membership, read);
        await("a owns both partitions", () -> a.owned.size() == 2);

        a.stopsAtRevocation = true;
        new Member("b", topic, membership, read);
        await("a has stopped", () -> !a.thread.isAlive());
        System.out.println("  b has joined, and a was closed after it revoked a partition");

        var restarted = new Member("a", topic, membership, read);
        await("a has a partition again", () -> !restarted.owned.isEmpty());
        System.out.println("  a has restarted");
        return writeAndWatch(topic, read).size() < 2;
    }

    /** A consumer that polls in its own thread, and stops as KafkaConsumer's Javadoc shows. */
    static class Member implements ConsumerRebalanceListener {
        final Set<TopicPartition> owned = ConcurrentHashMap.newKeySet();
        final KafkaConsumer<String, String> consumer;
        final Thread thread;
        volatile boolean stopsAtRevocation = false;

        Member(String name, String topic, Membership membership, Set<Integer> read) {
            var config = new HashMap<String, Object>(Map.of("bootstrap.servers", SERVERS,
                    "group.id", topic, "client.id", name, "auto.offset.reset", "earliest",
                    "partition.assignment.strategy", CooperativeStickyAssignor.class.getName()));
            if (membership == Membership.STATIC) config.put("group.instance.id", name);
            consumer =
                    new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            thread = inBackground(() -> {
                try (consumer) {
                    consumer.subscribe(List.of(topic), this);
                    for (;;) {
                        consumer.poll(Duration.ofSeconds(1)).forEach(r -> read.add(r.partition()));
                    }
                } catch (WakeupException stopped) {
                    return null;
                }
            });
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            owned.addAll(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            owned.removeAll(partitions);
            if (stopsAtRevocation) {
                // This call stands for a shutdown hook that happens to run at this moment.
                stopsAtRevocation = false;
                consumer.wakeup();
            }
        }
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
