// A replica that is built from the remote store forgets the open transactions, and later returns
// aborted records to a consumer with read_committed. No fault is needed, and all timeouts have
// their default values. See ../tiered-replica-shows-aborted-records.md.
//
// Run it with Java 17 and the jars of Kafka 4.4.0:
//     java -cp 'libs/*' TieredReplicaShowsAbortedRecords.java
// The exit code is 0 only if the bug occurs and the control holds.
//
// Text for Kafka's tracker:
//
// Summary: A replica that is built from tiered storage returns aborted records to read_committed
// consumers
// Affected versions: 4.2.0, 4.3.0 and 4.4.0 (we did not test other releases)
// Component: Tiered-Storage
//
// Guarantee: The documentation of isolation.level says that with read_committed, "consumer.poll()
// will only return transactional messages which have been committed".
//
// Steps: The partition has the replicas [1, 2, 3] and remote.storage.enable=true. No fault is
// needed. The attached TieredReplicaShowsAbortedRecords.java runs these steps and a control.
// 1. Write a transaction that spans three segments, and abort it.
// 2. Wait until the first two segments are only in the remote store.
// 3. Reassign the partition to [4, 2, 3], which makes broker 4 the leader.
// 4. Read from offset 0 with isolation.level=read_committed.
//
// Expected: The consumer receives no aborted record, as before the reassignment.
// Observed: The consumer receives the aborted records of both remote segments.
//
// Cause: The truncation in TierStateMachine.buildRemoteLogAuxState writes an empty producer
// snapshot. buildProducerSnapshotFile downloads the correct snapshot to the same file name, and
// ProducerStateManager.truncateFullyAndReloadSnapshots then deletes that file. The new replica
// therefore indexes the aborted transaction only from its first local record. The deletion was
// noticed in 2023 in pull request 14652 for KAFKA-14467, which was not merged.
import java.io.*;
import java.net.ServerSocket;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.log.remote.storage.*;

public class TieredReplicaShowsAbortedRecords {
    enum Move { BEFORE_THE_DELETION, AFTER_THE_DELETION }

    /** Nodes 1 to 4 are brokers. */
    static final int CONTROLLER = 5;
    static final Map<Integer, Integer> PORTS = Map.of(1, freePort(), 2, freePort(), 3, freePort(),
            4, freePort(), CONTROLLER, freePort());
    static final String SERVERS = "127.0.0.1:" + PORTS.get(2);
    static final String CLUSTER_ID = Uuid.randomUuid().toString();
    /** A segment has the smallest size that Kafka allows, and holds only one large value. */
    static final int SEGMENT_BYTES = 1024 * 1024;
    static final byte[] LARGE_VALUE = new byte[600 * 1024];
    static Admin admin;
    static String data;

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> abort(failure));
        data = Files.createTempDirectory("kafka").toString();
        System.out.println("Kafka stores its data in " + data);
        installStore();
        for (int id : List.of(CONTROLLER, 1, 2, 3, 4)) startNode(id);
        admin = Admin.create(Map.of("bootstrap.servers", SERVERS));

        System.out.println("Control: the replica moves before the local segments are deleted");
        boolean controlHolds =
                run("control", Move.BEFORE_THE_DELETION).equals(List.of("committed"));
        System.out.println("Test: the replica moves after the local segments are deleted");
        boolean shown = run("test", Move.AFTER_THE_DELETION).contains("aborted-0");
        System.out.println("RESULT: the bug " + (shown ? "occurred" : "did not occur")
                + ", and the control " + (controlHolds ? "held" : "failed"));
        System.exit(shown && controlHolds ? 0 : 1);
    }

    /** Returns the keys that a consumer with read_committed receives at the end. */
    static List<String> run(String topic, Move move) throws Exception {
        var partition = new TopicPartition(topic, 0);
        var newTopic = new NewTopic(topic, Map.of(0, List.of(1, 2, 3)));
        newTopic.configs(
                Map.of("remote.storage.enable", "true", "segment.bytes", "" + SEGMENT_BYTES));
        admin.createTopics(List.of(newTopic)).all().get();
        writeTransactions(topic);
        if (move == Move.BEFORE_THE_DELETION) moveToBroker4(partition);
        deleteLocalSegments(partition);
        if (move == Move.AFTER_THE_DELETION) {
            read(partition);
            moveToBroker4(partition);
        }
        return read(partition);
    }

    static void writeTransactions(String topic) {
        Map<String, Object> config =
                Map.of("bootstrap.servers", SERVERS, "transactional.id", topic);
        try (var producer =
                new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int offset = 0; offset < 3; offset++) {
                producer.send(new ProducerRecord<>(topic, "aborted-" + offset, LARGE_VALUE));
                producer.flush();
            }
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "committed", new byte[1]));
            producer.commitTransaction();
        }
        System.out.println("  offsets 0 to 2 are aborted, and a later record is committed");
    }

    /** Kafka deletes a local segment only after it has copied the segment to the remote store. */
    static void deleteLocalSegments(TopicPartition partition) throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
        var retention = new AlterConfigOp(
                new ConfigEntry("local.retention.bytes", "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(topic, List.of(retention))).all().get();
        await("the leader has deleted two local segments",
                () -> admin.listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                        .partitionResult(partition).get().offset() == 2);
        System.out.println("  the leader has offsets 0 and 1 only in the remote store");
    }

    static void moveToBroker4(TopicPartition partition) throws Exception {
        admin.alterPartitionReassignments(Map.of(partition,
                Optional.of(new NewPartitionReassignment(List.of(4, 2, 3))))).all().get();
        await("broker 4 is the leader", () -> leader(partition) == 4);
        System.out.println("  the replica has moved from broker 1 to broker 4");
    }

    static int leader(TopicPartition partition) throws Exception {
        var topics = admin.describeTopics(List.of(partition.topic())).allTopicNames().get();
        Node leader = topics.get(partition.topic()).partitions().get(0).leader();
        return leader == null ? -1 : leader.id();
    }

    /** Reads from the beginning until the committed record arrives, and returns the keys. */
    static List<String> read(TopicPartition partition) throws Exception {
        Map<String, Object> config =
                Map.of("bootstrap.servers", SERVERS, "isolation.level", "read_committed");
        var keys = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(
                config, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            await("the consumer has received the committed record", () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> keys.add(record.key()));
                return keys.contains("committed");
            });
        }
        System.out.println("  with read_committed, broker " + leader(partition) + " returns "
                + keys);
        return keys;
    }

    /** A remote store that keeps each segment and its indexes as files in one folder. */
    public static class Store implements RemoteStorageManager {
        private Path folder;

        @Override public void configure(Map<String, ?> settings) {
            folder = Path.of(settings.get("folder").toString());
        }

        @Override public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
                RemoteLogSegmentMetadata segment, LogSegmentData files)
                throws RemoteStorageException {
            try {
                Files.copy(files.logSegment(), file(segment, "log"));
                Files.copy(files.offsetIndex(), file(segment, IndexType.OFFSET));
                Files.copy(files.timeIndex(), file(segment, IndexType.TIMESTAMP));
                Files.copy(files.producerSnapshotIndex(),
                        file(segment, IndexType.PRODUCER_SNAPSHOT));
                if (files.transactionIndex().isPresent()) {
                    Files.copy(files.transactionIndex().get(),
                            file(segment, IndexType.TRANSACTION));
                }
                byte[] epochs = new byte[files.leaderEpochIndex().remaining()];
                files.leaderEpochIndex().duplicate().get(epochs);
                Files.write(file(segment, IndexType.LEADER_EPOCH), epochs);
                return Optional.empty();
            } catch (IOException failure) {
                throw new RemoteStorageException(failure);
            }
        }

        @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first)
                throws RemoteStorageException {
            return fetchLogSegment(segment, first, segment.segmentSizeInBytes() - 1);
        }

        @Override public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int first,
                int last) throws RemoteStorageException {
            return new ByteArrayInputStream(load(segment, "log"), first, last - first + 1);
        }

        @Override public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type)
                throws RemoteStorageException {
            return new ByteArrayInputStream(load(segment, type));
        }

        /** No remote segment expires while this program runs. */
        @Override public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) { }

        @Override public void close() { }

        private byte[] load(RemoteLogSegmentMetadata segment, Object part)
                throws RemoteStorageException {
            try {
                return Files.readAllBytes(file(segment, part));
            } catch (NoSuchFileException missing) {
                throw new RemoteResourceNotFoundException(missing);
            } catch (IOException failure) {
                throw new RemoteStorageException(failure);
            }
        }

        private Path file(RemoteLogSegmentMetadata segment, Object part) {
            return folder.resolve(segment.remoteLogSegmentId().id() + "." + part);
        }
    }

    /** Java compiles this program in memory, but the brokers load their plugin from a file. */
    static void installStore() throws IOException {
        Path folder = Files.createDirectory(Path.of(data, "store"));
        String name = Store.class.getName() + ".class";
        try (var bytes = Store.class.getResourceAsStream(name)) {
            Files.copy(bytes, folder.resolve(name));
        }
    }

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
        config.put("remote.log.storage.system.enable", "true");
        config.put("remote.log.storage.manager.class.name", Store.class.getName());
        config.put("remote.log.storage.manager.class.path", data + "/store/");
        config.put("remote.log.metadata.manager.listener.name", "PLAINTEXT");
        config.put("rsm.config.folder", data + "/store");
        // The next four settings only make the program faster.
        config.put("remote.log.manager.task.interval.ms", "1000");
        config.put("log.retention.check.interval.ms", "1000");
        config.put("rlmm.config.remote.log.metadata.topic.num.partitions", "1");
        config.put("transaction.state.log.num.partitions", "1");
        // By default, each broker would take 128 MiB of this process for its log cleaner.
        config.put("log.cleaner.dedupe.buffer.size", "2097152");
        new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
                .setClusterId(CLUSTER_ID).setNodeId(id).setControllerListenerName("CONTROLLER")
                .addDirectory(folder).setMetadataLogDirectory(folder).run();
        new KafkaRaftServer(KafkaConfig.fromProps(config), Time.SYSTEM).startup();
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
