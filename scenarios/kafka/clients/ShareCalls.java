import java.time.Duration;
import java.util.*;
import java.util.function.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** The requests of Driver.java for a share consumer (KIP-932) that acknowledges explicitly. */
public final class ShareCalls implements BiConsumer<String, List<Object>> {
    private final Map<String, Object> settings;
    private final Supplier<String> fields;
    private KafkaShareConsumer<byte[], byte[]> consumer;
    private ConsumerRecords<byte[], byte[]> held = ConsumerRecords.empty();

    public ShareCalls(Map<String, Object> settings, Supplier<String> fields) {
        this.settings = settings;
        this.fields = fields;
    }

    @Override public void accept(String name, List<Object> response) {
        switch (name) {
            case "subscribe" -> {
                consumer = new KafkaShareConsumer<>(
                    settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
                consumer.subscribe(List.of(fields.get().split(",")));
            }
            case "poll" -> poll(response);
            case "acknowledge" -> acknowledge(response);
            case "close" -> consumer.close();
            default -> throw new AssertionError("Unknown request " + name);
        }
    }

    /** Returns the number of fetches that have had a response so far, and then the records. */
    private void poll(List<Object> response) {
        held = consumer.poll(Duration.ofMillis(500));
        response.add(consumer.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("fetch-total"))
            .mapToLong(metric -> ((Number) metric.metricValue()).longValue()).sum());
        for (var record : held) {
            Collections.addAll(response, record.topic() + "-" + record.partition(), record.offset(),
                record.deliveryCount().orElseThrow());
        }
    }

    /** Takes a type for each record of the last poll. Returns each partition with its error. */
    private void acknowledge(List<Object> response) {
        for (var record : held)
            consumer.acknowledge(record, AcknowledgeType.valueOf(fields.get().toUpperCase()));
        consumer.commitSync().forEach((partition, error) -> Collections.addAll(response,
            partition.topicPartition(), error.map(e -> e.getClass().getSimpleName()).orElse("")));
    }
}
