import java.io.File;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Callable;
import kafka.server.Server;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

/**
 * Runs three nodes and their clients in this JVM, so that Java compiles their code. Each node
 * restarts once. Afterwards, no node and no client is left.
 */
final class WarmUp {
    private static final List<String> CODECS = List.of("gzip", "lz4", "snappy", "zstd");
    private static final Map<Integer, Server> servers = new TreeMap<>();
    private static final List<Thread> threads = new ArrayList<>();
    private static volatile boolean isOver;

    static void run() throws Exception {
        for (int id = 1; id <= 3; id++) start(id);
        joinAll();
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(List.of(
                new NewTopic("in", 3, (short) 3).configs(Map.of("min.insync.replicas", "2")),
                new NewTopic("out", 1, (short) 3).configs(
                    Map.of("cleanup.policy", "compact,delete", "segment.ms", "1000")))).all().get();
            for (String codec : CODECS) produce(5, "compression.type", codec);
            startClients();
            for (int id = 1; id <= 3; id++) {
                administer(admin, id);
                Thread.sleep(1000);
                servers.get(id).shutdown();
                // Without this file, the node recovers its logs as after a crash.
                for (File folder : new File("data/broker-" + id).listFiles())
                    forgetCleanShutdown(folder);
                Thread.sleep(1000);
                start(id).join();
                Thread.sleep(1000);
            }
            isOver = true;
            joinAll();
        }
        for (Server server : servers.values()) inThread(() -> { server.shutdown(); return null; });
        joinAll();
        var metrics = KafkaYammerMetrics.defaultRegistry();
        for (var name : new TreeSet<>(metrics.allMetrics().keySet())) metrics.removeMetric(name);
    }

    private static void forgetCleanShutdown(File file) {
        if (file.getName().equals(".kafka_cleanshutdown")) file.delete();
        if (file.isDirectory()) Arrays.stream(file.listFiles()).forEach(WarmUp::forgetCleanShutdown);
    }

    /** Does the same as kafka.Kafka.main(), which would end the JVM with the node. */
    private static Thread start(int id) throws Exception {
        Method build = kafka.Kafka$.class.getDeclaredMethod("buildServer", Properties.class);
        build.setAccessible(true);
        String[] arguments = {"./broker-" + id + ".properties"};
        Server server = (Server) build.invoke(
            kafka.Kafka$.MODULE$, kafka.Kafka$.MODULE$.getPropsFromArgs(arguments));
        servers.put(id, server);
        return inThread(() -> { server.startup(); return null; });
    }

    private static Thread inThread(Callable<?> body) {
        Thread thread = new Thread(() -> attempt(body));
        threads.add(thread);
        thread.start();
        return thread;
    }

    private static void joinAll() throws InterruptedException {
        for (Thread thread : threads) thread.join();
    }

    /** A step may fail, because a node is down or because the release lacks a feature. */
    private static void attempt(Callable<?> step) {
        try {
            step.call();
        } catch (Exception failure) {
            System.out.println("A step of the warm-up failed: " + failure);
        }
    }

    private static Map<String, Object> settings(String... pairs) {
        Map<String, Object> all = new TreeMap<>(Map.of(
            "bootstrap.servers", "broker-1:9092,broker-2:9092,broker-3:9092",
            "metric.reporters", "", "enable.metrics.push", "false"));
        for (int i = 0; i < pairs.length; i += 2) all.put(pairs[i], pairs[i + 1]);
        return all;
    }

    private static void startClients() {
        inThread(() -> produce(Integer.MAX_VALUE));
        inThread(() -> produce(50, "acks", "1", "enable.idempotence", "false"));
        inThread(() -> consume("group.id", "classic"));
        inThread(() -> consume("group.id", "classic"));
        inThread(() -> consume("group.id", "new", "group.protocol", "consumer"));
        inThread(WarmUp::transform);
    }

    private static KafkaProducer<byte[], byte[]> producer(String... pairs) {
        return new KafkaProducer<>(
            settings(pairs), new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static KafkaConsumer<byte[], byte[]> consumer(String... pairs) {
        Map<String, Object> all = settings(pairs);
        all.putAll(Map.of("auto.offset.reset", "earliest", "auto.commit.interval.ms", "500"));
        var consumer =
            new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.subscribe(List.of("in"));
        return consumer;
    }

    private static Void produce(int records, String... pairs) throws InterruptedException {
        try (var producer = producer(pairs)) {
            for (int i = 0; i < records && !isOver; i++) {
                producer.send(new ProducerRecord<>("in", new byte[] {(byte) i}, new byte[100]));
                Thread.sleep(40);
            }
        }
        return null;
    }

    private static Void consume(String... pairs) {
        try (var consumer = consumer(pairs)) {
            while (!isOver) consumer.poll(Duration.ofMillis(200));
            consumer.commitSync();
        }
        return null;
    }

    /** Copies records in transactions, and aborts every fifth. */
    private static Void transform() throws InterruptedException {
        try (var consumer = consumer("group.id", "pipeline", "isolation.level", "read_committed",
                                     "enable.auto.commit", "false");
             var producer = producer("transactional.id", "pipeline")) {
            producer.initTransactions();
            for (int round = 0; !isOver; round++, Thread.sleep(200)) {
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                producer.beginTransaction();
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    producer.send(new ProducerRecord<>("out", record.key(), record.value()));
                    offsets.put(new TopicPartition("in", record.partition()),
                                new OffsetAndMetadata(record.offset() + 1));
                }
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                if (round % 5 == 4) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
        return null;
    }

    private static void administer(Admin admin, int round) {
        String topic = "scratch-" + round;
        var partition = new TopicPartition(topic, 0);
        var moved = Optional.of(new NewPartitionReassignment(List.of(3, 2)));
        var change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        List<Callable<?>> steps = List.of(
            () -> admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2))))).all().get(),
            () -> admin.alterPartitionReassignments(Map.of(partition, moved)).all().get(),
            () -> admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get(),
            () -> admin.describeConfigs(List.of(resource)).all().get(),
            () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all().get(),
            () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(2))).all().get(),
            () -> admin.electLeaders(ElectionType.PREFERRED, null).all().get(),
            () -> admin.describeConsumerGroups(List.of("classic")).all().get(),
            () -> admin.deleteTopics(List.of(topic)).all().get());
        steps.forEach(WarmUp::attempt);
        // Assize polls the nodes with these requests.
        for (int i = 0; i < 20; i++) {
            attempt(() -> admin.describeMetadataQuorum().quorumInfo().get());
            attempt(() -> admin.listPartitionReassignments().reassignments().get());
            attempt(() -> admin.listTopics().names().get());
            attempt(() -> admin.describeTopics(List.of("in")).allTopicNames().get());
        }
    }
}
