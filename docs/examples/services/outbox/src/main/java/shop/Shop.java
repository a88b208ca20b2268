package shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * A service that stores each order in PostgreSQL, and publishes it to the topic "orders". The
 * Spring profile "dual-write" or "outbox" selects the implementation.
 */
@SpringBootApplication
@EnableScheduling
public class Shop {
    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }
}
