import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.boot.autoconfigure.kafka.KafkaProperties;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Loads each folder as Spring Boot does, and prints lines of "=FOLDER CLIENT KEY VALUE". */
public class SpringSettings {
    public static void main(String[] folders) {
        for (String folder : folders) {
            try {
                describe(folder);
            } catch (RuntimeException rejection) {
                print(folder, "rejected", Map.of("by", rejection.getClass()));
            }
        }
    }

    static void describe(String folder) {
        // This environment has no variables and no system properties.
        var environment = new AbstractEnvironment() {};
        // These are the default locations, for an application that runs in the folder.
        String locations = "optional:file:%s/;optional:file:%<s/config/".formatted(Path.of(folder));
        environment.getPropertySources().addFirst(
                new MapPropertySource("test", Map.of("spring.config.location", locations)));
        ConfigurationPropertySources.attach(environment);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        var kafka = Binder.get(environment).bindOrCreate("spring.kafka", KafkaProperties.class);
        print(folder, "producer", kafka.buildProducerProperties(null));
        print(folder, "consumer", kafka.buildConsumerProperties(null));
        Stream.ofNullable(kafka.getProducer().getTransactionIdPrefix())
                .forEach(id -> print(folder, "producer", Map.of("transactional.id", id)));
        print(folder, "listener", Map.of("ack-mode", "" + kafka.getListener().getAckMode()));
    }

    static void print(String folder, String client, Map<String, ?> settings) {
        settings.forEach((key, value) ->
                System.out.println("=" + folder + "\t" + client + "\t" + key + "\t" + value));
    }
}
