import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import com.fasterxml.jackson.databind.ObjectMapper;
import kafka.docker.KafkaDockerWrapper$;

/**
 * Prints the server.properties that Kafka's image builds, as one line of JSON for each argument.
 * An argument is a folder with variables.json, and with the folders default, mounted and final.
 */
public class ImageSettings {
    @SuppressWarnings("unchecked")
    public static void main(String[] folders) throws Exception {
        ObjectMapper json = new ObjectMapper();
        for (String name : folders) {
            Path folder = Path.of(name);
            Map<String, String> variables =
                json.readValue(folder.resolve("variables.json").toFile(), HashMap.class);
            KafkaDockerWrapper$.MODULE$.prepareServerConfigs(
                folder.resolve("default"), folder.resolve("mounted"), folder.resolve("final"),
                scala.collection.immutable.Map.from(
                    scala.jdk.javaapi.CollectionConverters.asScala(variables)));
            Properties settings = new Properties();
            Path written = folder.resolve("final/server.properties");
            try (InputStream file = Files.newInputStream(written)) {
                settings.load(file);
            }
            System.out.println(json.writeValueAsString(settings));
        }
    }
}
