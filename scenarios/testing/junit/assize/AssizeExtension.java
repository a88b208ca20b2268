package assize;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Gives each test an empty, simulated Kafka cluster. The test fails if a guarantee is violated, a
 * record is lost, or a fault never starts: docs/testing.md. The tests of a static field share a
 * server, and so run one at a time.
 */
public final class AssizeExtension extends Cluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private final List<String> arguments;
    private final Semaphore turn = new Semaphore(1);
    private volatile Class<?> owner;  // The outermost class; null for a field that is not static.
    private volatile ExtensionContext test;  // The one that has the turn.
    private volatile Server server;
    private volatile boolean expectsLoss;

    /** Takes the arguments of {@code assize serve}, such as a scenario and "--strict". */
    public AssizeExtension(String... arguments) {
        this.arguments = List.of(arguments);
    }

    @Override
    public Map<String, String> environment() {
        if (test != null && server != null) return server.environment;
        throw new IllegalStateException("the cluster exists only from @BeforeEach to @AfterEach, "
                + "and only if the field is annotated with @RegisterExtension");
    }

    /** States that the current test must lose acknowledged records. It fails if it loses none. */
    public void expectLoss() {
        expectsLoss = true;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (owner == null) owner = context.getRequiredTestClass();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        turn.acquire();
        test = context;
        expectsLoss = false;
        if (server == null || !server.isRunning()) {
            server = null;
            server = new Server(arguments);
            return;
        }
        // This cluster has run since the last test, and so have the faults of its scenario.
        Server.remove(Path.of(member(reset("report=0"), "folder")));
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (test != context) return;
        try {
            if (server != null) judge(context.getExecutionException().orElse(null));
        } finally {
            test = null;
            turn.release();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        if (owner != context.getRequiredTestClass()) return;
        owner = null;
        if (server != null) server.stop();
    }

    private void judge(Throwable thrown) throws IOException, InterruptedException {
        boolean hasFailed = thrown != null && !(thrown instanceof TestAbortedException);
        String run = reset("report=" + (hasFailed ? 1 : 0)
                + "&loss=" + (expectsLoss ? "expected" : "forbidden"));
        // Open clients would find the next cluster on these ports. A fault can hide them.
        boolean mayHaveClients = !member(run, "open_connections").equals("0")
                || !member(run.substring(run.lastIndexOf("\"stats\":")), "faults").equals("0");
        if (mayHaveClients || owner == null) server.stop();
        Path folder = Path.of(member(run, "folder"));
        if (hasFailed || !member(run, "exit_code").equals("0")) {
            // JUnit adds this to a failure of the test itself, as a suppressed exception.
            throw new AssertionError(member(run, "page"));
        }
        Server.remove(folder);
        folder.getParent().toFile().delete();  // Does nothing unless it is empty.
    }

    private String reset(String query) throws IOException, InterruptedException {
        try {
            return request("POST", "/api/reset?" + query, "");
        } catch (IllegalStateException error) {
            throw server.ended("stopped responding");
        }
    }
}
