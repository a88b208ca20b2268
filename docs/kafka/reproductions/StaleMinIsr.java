// Loses an acknowledged record on a real Kafka: see ../stale-min-isr.md.
import java.io.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.*;

public class StaleMinIsr {
    static final String BROKER_1 = "localhost:9091", BROKER_2 = "localhost:9092";
    static final int CONTROLLER = 9093, PROXY = 9094;
    static volatile boolean dropsFetches = false;

    /** Arguments: the process ids of brokers 1 and 2, and "current" to leave the metadata alone. */
    public static void main(String[] args) throws Exception {
        inBackground(StaleMinIsr::proxy);
        Map<String, Object> config = Map.of("bootstrap.servers", BROKER_1, "acks", "all",
                "request.timeout.ms", 6000, "delivery.timeout.ms", 7000);
        try (var admin = Admin.create(Map.of("bootstrap.controllers", "localhost:" + CONTROLLER));
             var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            createTopic();
            System.out.println("acknowledged: " + producer.send(new ProducerRecord<>("orders", "first")).get());
            dropsFetches = args.length == 2;
            Thread.sleep(2000);
            var raise = new AlterConfigOp(new ConfigEntry("min.insync.replicas", "2"), AlterConfigOp.OpType.SET);
            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
            admin.incrementalAlterConfigs(Map.of(topic, List.of(raise))).all().get();
            Thread.sleep(1000);

            signal("-STOP", args[1]);
            Thread.sleep(1000);
            producer.send(new ProducerRecord<>("orders", "second"), (written, failure) ->
                    System.out.println(failure == null ? "acknowledged: " + written : "not acknowledged"));
            producer.flush();
            signal("-KILL", args[0]);
            dropsFetches = false;
            signal("-CONT", args[1]);
        }
        Thread.sleep(25000);
        read();
    }

    static void createTopic() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", BROKER_2))) {
            while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(500);
            var topic = new NewTopic("orders", Map.of(0, List.of(1, 2)));
            admin.createTopics(List.of(topic.configs(Map.of("min.insync.replicas", "1")))).all().get();
        }
    }

    static void signal(String signal, String pid) throws Exception {
        new ProcessBuilder("kill", signal, pid).start().waitFor();
    }

    static void read() {
        var partitions = List.of(new TopicPartition("orders", 0));
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", BROKER_2),
                new StringDeserializer(), new StringDeserializer())) {
            System.out.println("leader: " + consumer.partitionsFor("orders").get(0).leader().id());
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            for (var each : consumer.poll(Duration.ofSeconds(15))) System.out.println("read: " + each.value());
        }
    }

    /** Connects the brokers with the controller. */
    static Void proxy() throws IOException {
        try (var server = new ServerSocket(PROXY)) {
            for (;;) {
                Socket broker = server.accept();
                inBackground(() -> forward(broker));
            }
        }
    }

    static Void forward(Socket broker) throws IOException {
        try (broker; var controller = new Socket("localhost", CONTROLLER)) {
            inBackground(() -> controller.getInputStream().transferTo(broker.getOutputStream()));
            var in = new DataInputStream(broker.getInputStream());
            for (;;) {
                byte[] request = in.readNBytes(in.readInt());
                if (dropsFetches && ByteBuffer.wrap(request).getShort() == ApiKeys.FETCH.id) continue;
                controller.getOutputStream().write(
                        ByteBuffer.allocate(4 + request.length).putInt(request.length).put(request).array());
            }
        }
    }

    static void inBackground(Callable<?> work) {
        var thread = new Thread(new java.util.concurrent.FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }
}
