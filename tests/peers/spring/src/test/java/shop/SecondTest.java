package shop;

import org.junit.jupiter.api.Test;

/** A test that runs after the failures of FirstTest, with the same clients. */
class SecondTest extends WithKafka {
    @Test
    void stillUsesTheClients() throws Exception {
        assertClientsWork();
    }
}
