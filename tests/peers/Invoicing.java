import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/**
 * Invoicing GUARANTEE STATE_DIR: writes an invoice for each order, with its customer's total.
 * It has a repartition topic and a state store, and knows nothing of Assize.
 */
public class Invoicing {
    static final ObjectMapper JSON = new ObjectMapper();

    static int field(String json, String name) {
        try {
            return JSON.readTree(json).path(name).asInt();
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    public static void main(String[] arguments) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("orders")
            .groupBy((key, order) -> "customer-" + field(order, "customer"))
            .aggregate(() -> "{}", (customer, order, last) -> "{\"order\": %d, \"total\": %d}"
                .formatted(field(order, "id"), field(last, "total") + field(order, "amount")))
            .toStream((customer, invoice) -> String.valueOf(field(invoice, "order")))
            .to("invoices");

        Properties config = new Properties();
        config.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        config.put("application.id", "invoicing");
        config.put("processing.guarantee", arguments[0]);
        config.put("state.dir", arguments[1]);
        config.put("group.instance.id", "invoicing");
        config.put("default.key.serde", Serdes.StringSerde.class);
        config.put("default.value.serde", Serdes.StringSerde.class);
        config.put("statestore.cache.max.bytes", 0);  // A cache would merge invoices.
        config.put("commit.interval.ms", 500);
        config.put("request.timeout.ms", 5000);
        KafkaStreams streams = new KafkaStreams(builder.build(), config);
        streams.setUncaughtExceptionHandler(error -> StreamThreadExceptionResponse.REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
