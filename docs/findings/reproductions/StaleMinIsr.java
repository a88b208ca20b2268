// A clean election loses an acknowledged record if min.insync.replicas is raised while the leader
// receives no metadata. See ../stale-min-isr.md. All timeouts have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' StaleMinIsr.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: Raising min.insync.replicas while the leader's metadata is stale can lose an
// acknowledged record
// Affected versions: 4.4.0 (we did not test other releases)
// Component: controller
//
// Guarantee: The upgrade notes for 4.0 say that eligible leader replicas (ELR) "are safe to be
// elected as leader without data loss".
//
// Steps: The partition has the replicas [1, 2] and min.insync.replicas=1. Unclean elections are
// off. The attached StaleMinIsr.java runs these steps and a control.
// 1. Hold the metadata fetches of broker 1, the leader, but not its other requests.
// 2. Raise min.insync.replicas to 2.
// 3. Hold the fetches of broker 2, and write a record with acks=all. Broker 2 moves from the ISR to
//    the ELR, and broker 1 acknowledges the record.
// 4. Stop broker 1 cleanly, release the fetches, and start broker 1 again.
//
// Expected: The acknowledged record remains in the log.
// Observed: Broker 2 is elected from the ELR without the record, and the record is lost.
//
// Cause: PartitionChangeBuilder.maybePopulateTargetElr fills the ELR according to the controller's
// minimum, while Partition.maybeIncrementLeaderHW commits records according to the leader's older
// minimum. The controller clears the ELR when the minimum changes, but broker 2 enters it later.
// KAFKA-16540 is related.
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.file.Files;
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
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class StaleMinIsr {
    enum LeaderMetadata { STALLED, CURRENT }

    /** Nodes 1 and 2 are brokers. Each node advertises the port of its proxy. */
    static final int CONTROLLER = 3;
    static final Map<Integer, Integer>
            PORTS = Map.of(1, freePort(), 2, freePort(), CONTROLLER, freePort()),
            PROXIES = Map.of(1, freePort(), 2, freePort(), CONTROLLER, freePort());
    static final String SERVERS = "127.0.0.1:" + PROXIES.get(2);
    static final String CLUSTER_ID = Uuid.randomUuid().toString();
    static final Map<Integer, KafkaRaftServer> nodes = new HashMap<>();
    static String data;

    /** The client ids with which broker 1 fetches metadata, and broker 2 fetches records. */
    static final String METADATA_OF_1 = "raft-client-1", REPLICATION_OF_2 = "broker-2-fetcher-0";
    /** The proxies hold the requests and responses of these client ids. */
    static final Set<String> stalled = ConcurrentHashMap.newKeySet();

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        data = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + data);
        for (int id : List.of(CONTROLLER, 1, 2)) {
            startProxy(PROXIES.get(id), PORTS.get(id));
            startNode(id);
        }

        System.out.println("Control: the leader's metadata is current");
        boolean controlHolds = !losesRecord("control", LeaderMetadata.CURRENT);
        System.out.println("Test: the leader's metadata is stalled");
        boolean shown = losesRecord("test", LeaderMetadata.STALLED);
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    static boolean losesRecord(String topic, LeaderMetadata metadata) throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", SERVERS));
             var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SERVERS, "acks", "all"),
                     new StringSerializer(), new StringSerializer())) {
            var newTopic = new NewTopic(topic, Map.of(0, List.of(1, 2)));
            newTopic.configs(Map.of("min.insync.replicas", "1"));
            admin.createTopics(List.of(newTopic)).all().get();
            producer.send(new ProducerRecord<>(topic, "first")).get();

            if (metadata == LeaderMetadata.STALLED) stalled.add(METADATA_OF_1);
            var minimum = new ConfigEntry("min.insync.replicas", "2");
            admin.incrementalAlterConfigs(Map.of(
                    new ConfigResource(ConfigResource.Type.TOPIC, topic),
                    List.of(new AlterConfigOp(minimum, AlterConfigOp.OpType.SET)))).all().get();
            System.out.println("  min.insync.replicas was raised from 1 to 2");

            stalled.add(REPLICATION_OF_2);
            var second = producer.send(new ProducerRecord<>(topic, "second"));
            // The leader removes the follower after replica.lag.time.max.ms.
            awaitPartition(topic, "broker 2 has fallen behind", p -> p.isr().size() == 1);
            boolean isEarly = becomesTrue(Duration.ofSeconds(10), second::isDone);
            System.out.println("  the second record is " + (isEarly
                    ? "acknowledged at offset " + second.get().offset() : "not acknowledged yet"));

            stalled.remove(METADATA_OF_1);
            nodes.get(1).shutdown();
            nodes.get(1).awaitShutdown();
            awaitPartition(topic, "broker 1 has stopped cleanly",
                    p -> p.leader() != null && p.leader().id() == 2);
            stalled.remove(REPLICATION_OF_2);
            startNode(1);
            awaitPartition(topic, "broker 1 is back", p -> p.isr().size() == 2);

            // In the control, the producer's retries succeed now.
            second.get();
            // A third record proves that the high watermark hides nothing from the consumer.
            producer.send(new ProducerRecord<>(topic, "third")).get();
            List<String> log = read(topic);
            System.out.println("  three records are acknowledged, and the log contains " + log);
            return !log.contains("second");
        }
    }

    static void awaitPartition(String topic, String event, Predicate<TopicPartitionInfo> condition)
            throws Exception {
        await(event, () -> {
            // An admin client keeps asking one broker, which may be the one with stale metadata.
            try (var admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
                var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
                var partition = topics.get(topic).partitions().get(0);
                if (!condition.test(partition)) return false;
                System.out.println("  " + event + ": leader " + partition.leader().id()
                        + ", ISR " + partition.isr().stream().map(Node::id).toList()
                        + ", ELR " + partition.elr().stream().map(Node::id).toList());
                return true;
            }
        });
    }

    /** Forwards the requests of one connection. */
    static void forward(Socket client, Socket node) throws Exception {
        for (;;) {
            byte[] request = receive(client);
            String clientId = RequestHeader.parse(ByteBuffer.wrap(request)).clientId();
            while (stalled.contains(clientId)) Thread.sleep(250);
            send(node, request);
            byte[] response = receive(node);
            while (stalled.contains(clientId)) Thread.sleep(250);
            send(client, response);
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
        config.put("advertised.listeners", listener + "://127.0.0.1:" + PROXIES.get(id));
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters",
                CONTROLLER + "@127.0.0.1:" + PROXIES.get(CONTROLLER));
        // By default, each broker would take 128 MiB of this process for its log cleaner.
        config.put("log.cleaner.dedupe.buffer.size", "2097152");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(CLUSTER_ID).setNodeId(id)
                .setControllerListenerName("CONTROLLER").setIgnoreFormatted(true)
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        nodes.put(id, new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM));
        nodes.get(id).startup();
    }

    static void startProxy(int port, int nodePort) throws IOException {
        var server = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"));
        inBackground(() -> {
            for (;;) {
                Socket client = server.accept();
                inBackground(() -> {
                    try (client; var node = new Socket("127.0.0.1", nodePort)) {
                        forward(client, node);
                    } catch (IOException closed) {
                        // When one side closes its connection, the proxy closes the other one.
                    }
                    return null;
                });
            }
        });
    }

    static byte[] receive(Socket from) throws IOException {
        var in = new DataInputStream(from.getInputStream());
        byte[] message = new byte[in.readInt()];
        in.readFully(message);
        return message;
    }

    static void send(Socket to, byte[] message) throws IOException {
        var framed = ByteBuffer.allocate(4 + message.length).putInt(message.length).put(message);
        to.getOutputStream().write(framed.array());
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
            Thread.sleep(1000);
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
