// A transaction is committed in one topic and aborted in another if its coordinator moves twice
// (KAFKA-21349). See ../lost-decision-of-transaction.md. All timeouts have their default values.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' LostDecisionOfTransaction.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for a comment on KAFKA-21349:
//
// Summary: A transaction can be committed in one partition and aborted in another if its
// coordinator moves twice
// Affected versions: 4.4.0 (we did not test other releases)
// Component: core
//
// Guarantee: The Javadoc of KafkaProducer says that a transactional producer sends messages "to
// multiple partitions (and topics!) atomically".
//
// Steps: __transaction_state has three replicas, and a transaction has written to two partitions.
// The attached LostDecisionOfTransaction.java runs these steps and a control.
// 1. Block the fetches of broker 3, which is still in the ISR of __transaction_state.
// 2. Commit, and stop the producer when PrepareCommit is on brokers 1 and 2.
// 3. Move the coordinator from broker 1 to broker 2. Let its commit marker reach only one of the
//    two partitions.
// 4. Move the coordinator to broker 3, and start a producer with the same transactional.id.
//
// Expected: A consumer with read_committed receives both records or neither.
// Observed: The consumer receives the record of only one partition.
//
// Cause: TransactionStateManager.loadTransactionMetadata reads with FetchIsolation.LOG_END, so
// broker 2 sends markers for a decision above the high watermark. Broker 3 does not have that
// decision, and aborts the transaction. We have not tested the fix in pull request 23943.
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
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

public class LostDecisionOfTransaction {
    enum Moves { ONCE, TWICE }

    /** Nodes 1 to 3 are brokers. Each broker advertises the port of its proxy. */
    static final int CONTROLLER = 4;
    static final Map<Integer, Integer>
            PORTS = Map.of(1, freePort(), 2, freePort(), 3, freePort(), CONTROLLER, freePort()),
            PROXIES = Map.of(1, freePort(), 2, freePort(), 3, freePort());
    static final String SERVERS = "127.0.0.1:" + PROXIES.get(1);
    static final String CLUSTER_ID = Uuid.randomUuid().toString();
    static final TopicPartition STATE = new TopicPartition("__transaction_state", 0);
    static Admin admin;

    /** While this is true, broker 3 cannot fetch records, and gets no markers from broker 2. */
    static volatile boolean isolatesBroker3 = false;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        String data = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + data);
        for (int id : PROXIES.keySet()) startProxy(PROXIES.get(id), PORTS.get(id));
        for (int id : List.of(CONTROLLER, 1, 2, 3)) startNode(id, data + "/" + id);
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: the coordinator moves once");
        boolean controlHolds = transfer("control", Moves.ONCE).equals(List.of(1, 1));
        System.out.println("Test: the coordinator moves twice");
        boolean shown = transfer("test", Moves.TWICE).equals(List.of(1, 0));
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** Writes to two topics in one transaction, and counts the committed records of each topic. */
    static List<Integer> transfer(String id, Moves moves) throws Exception {
        String debit = id + "-debit", credit = id + "-credit";
        admin.createTopics(List.of(new NewTopic(debit, Map.of(0, List.of(1))),
                                   new NewTopic(credit, Map.of(0, List.of(3))))).all().get();
        var producer = startProducer(id);
        moveCoordinator(1, 2, 3);
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(debit, "100")).get();
        producer.send(new ProducerRecord<>(credit, "100")).get();

        isolatesBroker3 = true;
        // The commit cannot finish, and it fails when the producer is closed.
        new Thread(new FutureTask<>(producer::commitTransaction, null)).start();
        await("broker 2 has the decision", () -> sizeOfStateLog(2) > sizeOfStateLog(3));
        producer.close(Duration.ZERO);
        System.out.println("  PrepareCommit is on brokers 1 and 2, and the producer has stopped");

        moveCoordinator(2, 1, 3);
        await("debit has a marker", () -> hasMarker(debit));
        System.out.println("  broker 2 has written a marker to debit, but cannot reach credit");
        if (moves == Moves.TWICE) {
            moveCoordinator(3, 1, 2);
        } else {
            isolatesBroker3 = false;
        }
        startProducer(id).close();
        isolatesBroker3 = false;
        System.out.println("  the next producer has started");

        await("credit has a marker", () -> hasMarker(credit));
        var counts = List.of(read(debit).size(), read(credit).size());
        System.out.println("  committed records: " + counts.get(0) + " in debit, "
                + counts.get(1) + " in credit");
        return counts;
    }

    static KafkaProducer<String, String> startProducer(String id) {
        Map<String, Object> config = Map.of("bootstrap.servers", SERVERS, "transactional.id", id);
        var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** Makes the first replica the leader of the transaction log, in a clean election. */
    static void moveCoordinator(Integer... replicas) throws Exception {
        await("all replicas are in sync", () -> describeStateLog().isr().size() == 3);
        var order = Optional.of(new NewPartitionReassignment(List.of(replicas)));
        admin.alterPartitionReassignments(Map.of(STATE, order)).all().get();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(STATE)).partitions().get();
        await("the coordinator has moved", () -> describeStateLog().leader().id() == replicas[0]);
        System.out.println("  broker " + replicas[0] + " is the coordinator");
    }

    static TopicPartitionInfo describeStateLog() throws Exception {
        var topics = admin.describeTopics(List.of(STATE.topic())).allTopicNames().get();
        return topics.get(STATE.topic()).partitions().get(0);
    }

    static long sizeOfStateLog(int broker) throws Exception {
        var folders = admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker);
        return folders.values().iterator().next().replicaInfos().get(STATE).size();
    }

    /** The last stable offset passes the topic's only record when the marker is written. */
    static boolean hasMarker(String topic) throws Exception {
        var partition = new TopicPartition(topic, 0);
        var offsets = admin.listOffsets(Map.of(partition, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED));
        return offsets.partitionResult(partition).get().offset() > 0;
    }

    /** Forwards the requests of one connection, until the connection is blocked. */
    static void forward(Socket client, Socket broker) throws IOException {
        for (;;) {
            byte[] request = receive(client);
            String clientId = RequestHeader.parse(ByteBuffer.wrap(request)).clientId();
            if (isBlocked(clientId, broker)) return;
            send(broker, request);
            byte[] response = receive(broker);
            if (isBlocked(clientId, broker)) return;
            send(client, response);
        }
    }

    static boolean isBlocked(String clientId, Socket broker) {
        boolean isTo3 = broker.getPort() == PORTS.get(3);
        return isolatesBroker3 && (clientId.equals("broker-3-fetcher-0")
                || (isTo3 && clientId.equals("broker-2-txn-marker-sender")));
    }

    static List<String> read(String topic) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", SERVERS, "isolation.level", "read_committed");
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

    static void startNode(int id, String folder) throws Exception {
        var config = new Properties();
        config.put("node.id", "" + id);
        config.put("log.dirs", folder);
        if (id == CONTROLLER) {
            config.put("process.roles", "controller");
            config.put("listeners", "CONTROLLER://127.0.0.1:" + PORTS.get(id));
        } else {
            config.put("process.roles", "broker");
            config.put("listeners", "PLAINTEXT://127.0.0.1:" + PORTS.get(id));
            config.put("advertised.listeners", "PLAINTEXT://127.0.0.1:" + PROXIES.get(id));
        }
        config.put("controller.listener.names", "CONTROLLER");
        config.put("controller.quorum.voters", CONTROLLER + "@127.0.0.1:" + PORTS.get(CONTROLLER));
        // With one partition, the program knows which partition stores its transactions.
        config.put("transaction.state.log.num.partitions", "1");
        // By default, each broker would take 128 MiB of this process for its log cleaner.
        config.put("log.cleaner.dedupe.buffer.size", "2097152");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(CLUSTER_ID).setNodeId(id)
                .setControllerListenerName("CONTROLLER")
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM).startup();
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
