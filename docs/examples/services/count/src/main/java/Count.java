import static org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler
        .StreamThreadExceptionResponse.REPLACE_THREAD;

import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;

/**
 * Counts the orders of each customer in RocksDB. The argument is the processing guarantee.
 *
 * <p>The faulty version uses "at_least_once". After a crash, it restores counts that already
 * include the uncommitted orders, and then counts these orders again. The correct version uses
 * "exactly_once_v2", which commits the counts and the offsets in one transaction.
 */
public class Count {
    public static void main(String[] arguments) {
        var config = new Properties();
        config.put("application.id", "count");
        config.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
        config.put("state.dir", System.getenv("ASSIZE_APP_DIR"));
        config.put("processing.guarantee", arguments[0]);
        config.put("replication.factor", 3);  // The changelog must survive the loss of a broker.
        config.put("statestore.cache.max.bytes", 0);  // Each new count is published immediately.

        var builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));

        var streams = new KafkaStreams(builder.build(), config);
        // By default, an error that Kafka Streams does not expect ends the application.
        streams.setUncaughtExceptionHandler(error -> REPLACE_THREAD);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }
}
