// A replica that a reassignment removes can stay in the ELR. If it is added again, a clean election
// can choose it although its log is empty. See ../removed-replica-stays-eligible.md. All timeouts
// have their default values, and every stop is a clean shutdown.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' RemovedReplicaStaysEligible.java
// Before Kafka 4.3, the test's first move does not complete. With those releases, add the argument
// "cancel". The test then cancels that move, which removes the new replica instead of the old one.
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: A replica that a reassignment removes stays in the ELR, and can be elected with an empty
// log
// Affected versions: 4.3.0 and 4.4.0, and with a cancelled reassignment also 4.1.0 and 4.2.0
// Component: controller
//
// Guarantee: The upgrade notes for 4.0 say that eligible leader replicas (ELR) "are safe to be
// elected as leader without data loss".
//
// Steps: The partition has the replicas [3, 1, 2] and min.insync.replicas=2. Unclean elections are
// off, and every stop is clean. The attached RemovedReplicaStaysEligible.java runs these steps and
// a control.
// 1. Write two records with acks=all, and stop brokers 1 and 2.
// 2. Reassign the partition to [4, 1, 2]. Broker 3 enters the ELR, and deletes its log.
// 3. Stop broker 3, reassign the partition to [3, 1, 2], and stop broker 4.
// 4. Start broker 3, and then the other brokers.
//
// Expected: Broker 3 is not elected with an empty log, and both records remain.
// Observed: Broker 3 is elected from the ELR, and both records are lost on all replicas.
//
// Cause: PartitionChangeBuilder.maybePopulateTargetElr does not exclude brokers that are missing
// from targetReplicas. On 4.2.0, step 2 waits for brokers 1 and 2 (KAFKA-15665). It completes since
// KAFKA-19975 (pull request 21114), so these steps are a regression in 4.3.0. On 4.1.0 and 4.2.0,
// cancelling the waiting reassignment leaves broker 4 in the ELR, and leads to the same loss. The
// program shows that with the argument "cancel".
import java.io.*;
import java.net.ServerSocket;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Predicate;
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

public class RemovedReplicaStaysEligible {
    enum FollowersStop { BEFORE_THE_MOVE, AFTER_THE_MOVE }
    enum FirstMove { COMPLETES, IS_CANCELLED }

    /** Nodes 1 to 5 are brokers. Broker 5 has no replica, and answers while the others are down. */
    static final int BYSTANDER = 5, CONTROLLER = 6;
    static final Map<Integer, Integer> PORTS = Map.of(1, freePort(), 2, freePort(), 3, freePort(),
            4, freePort(), BYSTANDER, freePort(), CONTROLLER, freePort());
    static final String SERVERS = "127.0.0.1:" + PORTS.get(BYSTANDER);
    static final String CLUSTER_ID = Uuid.randomUuid().toString();
    static final Map<Integer, KafkaRaftServer> nodes = new HashMap<>();
    static String data;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        var firstMove =
                List.of(args).contains("cancel") ? FirstMove.IS_CANCELLED : FirstMove.COMPLETES;
        data = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + data);
        for (int id : List.of(CONTROLLER, 1, 2, 3, 4, BYSTANDER)) startNode(id);

        System.out.println("Control: brokers 1 and 2 stop after the first move");
        boolean controlHolds = run("control", FollowersStop.AFTER_THE_MOVE, FirstMove.COMPLETES)
                .equals(List.of("first", "second", "third"));
        System.out.println("Test: brokers 1 and 2 stop before the first move");
        boolean shown = run("test", FollowersStop.BEFORE_THE_MOVE, firstMove)
                .equals(List.of("third"));
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** Returns the records that the partition contains at the end. */
    static List<String> run(String topic, FollowersStop followersStop, FirstMove firstMove)
            throws Exception {
        try (var admin = newAdmin()) {
            var newTopic = new NewTopic(topic, Map.of(0, List.of(3, 1, 2)));
            newTopic.configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(newTopic)).all().get();
        }
        write(topic, "first");
        write(topic, "second");
        awaitPartition(topic, "two records are acknowledged", p -> p.isr().size() == 3);

        if (followersStop == FollowersStop.BEFORE_THE_MOVE) stopFollowers(topic);
        reassign(topic, List.of(4, 1, 2));
        if (firstMove == FirstMove.IS_CANCELLED) {
            cancelMoveToBroker4(topic);
        } else {
            awaitPartition(topic, "the replica has moved from broker 3 to broker 4",
                    p -> ids(p.replicas()).equals(List.of(4, 1, 2)));
        }
        int removed = firstMove == FirstMove.IS_CANCELLED ? 4 : 3;
        int leader = firstMove == FirstMove.IS_CANCELLED ? 3 : 4;
        await("broker " + removed + " has deleted its log",
                () -> !Files.exists(Path.of(data, "" + removed, topic + "-0")));
        if (followersStop == FollowersStop.AFTER_THE_MOVE) stopFollowers(topic);

        stopNode(removed);
        reassign(topic, List.of(removed, 1, 2));
        awaitPartition(topic, "broker " + removed + " has stopped, and the move back has begun",
                p -> ids(p.replicas()).contains(removed));
        stopNode(leader);
        awaitPartition(topic, "broker " + leader + " has stopped", p -> p.isr().isEmpty());

        // The controller decides on the election when it unfences the broker. Until then, the
        // description of the partition has no address for that broker.
        startNode(removed);
        awaitPartition(topic, "broker " + removed + " is back with an empty log",
                p -> p.replicas().stream().anyMatch(n -> n.id() == removed && !n.isEmpty()));
        for (int id : List.of(leader, 1, 2)) startNode(id);
        awaitPartition(topic, "all brokers are back",
                p -> Set.copyOf(ids(p.isr())).equals(Set.of(1, 2, removed)));

        // A third record proves that the high watermark hides nothing from the consumer.
        write(topic, "third");
        List<String> log = read(topic);
        System.out.println("  three records are acknowledged, and the log contains " + log);
        return log;
    }

    static void stopFollowers(String topic) throws Exception {
        stopNode(1);
        stopNode(2);
        awaitPartition(topic, "brokers 1 and 2 have stopped", p -> p.isr().size() == 1);
    }

    static void cancelMoveToBroker4(String topic) throws Exception {
        awaitPartition(topic, "broker 4 has caught up", p -> ids(p.isr()).contains(4));
        try (var admin = newAdmin()) {
            admin.alterPartitionReassignments(
                    Map.of(new TopicPartition(topic, 0), Optional.empty())).all().get();
        }
        awaitPartition(topic, "the move is cancelled", p -> !ids(p.replicas()).contains(4));
    }

    static void reassign(String topic, List<Integer> replicas) throws Exception {
        try (var admin = newAdmin()) {
            admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, 0),
                    Optional.of(new NewPartitionReassignment(replicas)))).all().get();
        }
    }

    static void awaitPartition(String topic, String event, Predicate<TopicPartitionInfo> condition)
            throws Exception {
        await(event, () -> {
            try (var admin = newAdmin()) {
                var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
                var partition = topics.get(topic).partitions().get(0);
                if (!condition.test(partition)) return false;
                Node leader = partition.leader();
                System.out.println("  " + event + ": "
                        + (leader == null ? "no leader" : "leader " + leader.id())
                        + ", ISR " + ids(partition.isr()) + ", ELR " + ids(partition.elr()));
                return true;
            }
        });
    }

    static List<Integer> ids(List<Node> brokers) {
        return brokers.stream().map(Node::id).toList();
    }

    /** Each step uses a new client, because an old one may still try a broker that has stopped. */
    static Admin newAdmin() {
        return Admin.create(Map.of("bootstrap.servers", SERVERS));
    }

    static void write(String topic, String value) throws Exception {
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SERVERS, "acks", "all"),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    static List<String> read(String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", SERVERS);
        try (var consumer =
                new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            var values = new ArrayList<String>();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
            return values;
        }
    }

    /** Starts or restarts a node. */
    static void startNode(int id) throws Exception {
        String folder = data + "/" + id;
        String listener = id == CONTROLLER ? "CONTROLLER" : "PLAINTEXT";
        var config = new Properties();
        config.put("process.roles", id == CONTROLLER ? "controller" : "broker");
        config.put("node.id", "" + id);
        config.put("log.dirs", folder);
        config.put("listeners", listener + "://127.0.0.1:" + PORTS.get(id));
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", CONTROLLER + "@127.0.0.1:" + PORTS.get(CONTROLLER));
        // By default, each broker would take 128 MiB of this process for its log cleaner.
        config.put("log.cleaner.dedupe.buffer.size", "2097152");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(CLUSTER_ID).setNodeId(id)
                .setControllerListenerName("CONTROLLER").setIgnoreFormatted(true)
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        nodes.put(id, new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM));
        nodes.get(id).startup();
    }

    static void stopNode(int id) {
        nodes.get(id).shutdown();
        nodes.get(id).awaitShutdown();
    }

    static void await(String event, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (System.nanoTime() - start < Duration.ofMinutes(2).toNanos()) {
            try {
                if (condition.call()) return;
            } catch (ExecutionException failure) {
                // For example, a broker does not know a new topic yet.
                if (!(failure.getCause() instanceof RetriableException)) throw failure;
            }
            Thread.sleep(1000);
        }
        throw new IllegalStateException("Timed out while waiting until " + event);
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
