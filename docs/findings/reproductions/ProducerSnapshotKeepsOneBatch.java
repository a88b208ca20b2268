// An idempotent producer writes duplicates if responses are lost and the broker restarts cleanly.
// See ../producer-snapshot-keeps-one-batch.md. All timeouts have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' ProducerSnapshotKeepsOneBatch.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: An idempotent producer writes duplicates after a broker restart, because the producer
// snapshot keeps only the last batch
// Affected versions: 4.4.0 (we did not test other releases)
// Component: core
//
// Guarantee: The documentation of enable.idempotence says that "the producer will ensure that
// exactly one copy of each message is written in the stream".
//
// Steps: The partition has one replica, and the producer has default settings. The attached
// ProducerSnapshotKeepsOneBatch.java runs these steps and a control.
// 1. Send the records a, b and c in three batches, and drop the three responses.
// 2. Restart the broker cleanly.
// 3. Let the producer retry.
//
// Expected: The log contains a, b and c once.
// Observed: All sends succeed, and the log contains a, b, c, a, b, c.
//
// Cause: ProducerStateManager.writeSnapshot stores only the last of the five batches that the
// broker remembers for a producer. After the restart, the broker rejects the first retry with
// OUT_OF_ORDER_SEQUENCE_NUMBER. TransactionManager.canRetry then requests a new epoch, and the
// producer sends all three batches again. AutoMQ issue 437 reports this for a fork.
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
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
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class ProducerSnapshotKeepsOneBatch {
    enum Broker { RESTARTS, KEEPS_RUNNING }

    static final List<String> VALUES = List.of("first", "a", "b", "c");
    static final int BROKER = freePort(), CONTROLLER = freePort(), PROXY = freePort();
    static final String SERVERS = "127.0.0.1:" + PROXY;
    static KafkaConfig nodeConfig;
    static KafkaRaftServer node;
    static Admin admin;

    static volatile boolean losesResponses = false;
    /** The connections that have lost a response. They deliver no later response either. */
    static final Set<Socket> brokenConnections = ConcurrentHashMap.newKeySet();

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        startProxy(PROXY, BROKER);
        startNode();
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: three responses are lost");
        boolean controlHolds = writeAndRead("control", Broker.KEEPS_RUNNING).equals(VALUES);
        System.out.println("Test: three responses are lost, and the broker restarts");
        List<String> log = writeAndRead("test", Broker.RESTARTS);
        boolean shown = log.size() > Set.copyOf(log).size();
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** Sends each value once, and returns the values that the log contains afterwards. */
    static List<String> writeAndRead(String topic, Broker broker) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", SERVERS),
                new StringSerializer(), new StringSerializer())) {
            var sends = new ArrayList<Future<RecordMetadata>>();
            for (String value : VALUES) {
                sends.add(producer.send(new ProducerRecord<>(topic, value)));
                // Waiting for each append puts each record into a batch of its own.
                await("the broker has appended " + value, () -> endOffset(topic) == sends.size());
                // Only the first send gets its response.
                sends.get(0).get();
                losesResponses = true;
            }
            System.out.println("  the log before the retries: " + read(topic));

            if (broker == Broker.RESTARTS) {
                node.shutdown();
                node.awaitShutdown();
                node = new KafkaRaftServer(nodeConfig, Time.SYSTEM);
                node.startup();
                System.out.println("  the broker has restarted cleanly");
            }
            losesResponses = false;
            for (Socket connection : brokenConnections) connection.close();

            var offsets = new ArrayList<Long>();
            for (var send : sends) offsets.add(send.get().offset());
            System.out.println("  all sends have succeeded, at the offsets " + offsets);
            brokenConnections.clear();
        }
        List<String> log = read(topic);
        System.out.println("  the log after the retries: " + log);
        return log;
    }

    /** Forwards the requests of one connection. */
    static void forward(Socket client, Socket broker) throws IOException {
        for (;;) {
            byte[] request = receive(client);
            var api = RequestHeader.parse(ByteBuffer.wrap(request)).apiKey();
            if (losesResponses && api == ApiKeys.PRODUCE) brokenConnections.add(client);
            send(broker, request);
            byte[] response = receive(broker);
            if (!brokenConnections.contains(client)) send(client, response);
        }
    }

    static long endOffset(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        var offsets = admin.listOffsets(Map.of(partition, OffsetSpec.latest()));
        return offsets.partitionResult(partition).get().offset();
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
        config.put("advertised.listeners", "PLAINTEXT://" + SERVERS);
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", "1@127.0.0.1:" + CONTROLLER);
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(Uuid.randomUuid().toString()).setNodeId(1)
                .setControllerListenerName("CONTROLLER")
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        nodeConfig = KafkaConfig.fromProps(config);
        node = new KafkaRaftServer(nodeConfig, Time.SYSTEM);
        node.startup();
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
