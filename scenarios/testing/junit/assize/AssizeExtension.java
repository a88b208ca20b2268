package assize;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Gives each test an empty, simulated Kafka cluster. The test fails whenever a session would:
 * docs/guides/fixtures.md. The tests of a static field share a
 * server, and so run one at a time.
 *
 * <p>If a static field is used outside a test, as Spring does when it creates its context, the
 * clients may outlive the test. All tests then share one cluster, which keeps its ports and its
 * records until the JVM exits. Each test still gets its own verdict.
 */
public final class AssizeExtension extends Cluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private final List<String> arguments;
    private final Semaphore turn = new Semaphore(1);
    // The test classes that have begun and not ended. It stays 0 for a field that is not static.
    private final AtomicInteger classes = new AtomicInteger();
    private volatile ExtensionContext test;  // The one that has the turn.
    private volatile Server server;
    private volatile SharedSession shared;  // Null unless the tests share one cluster.
    private volatile boolean wasUsedOutsideTest;
    private volatile boolean expectsLoss;

    /** Takes the arguments of {@code assize serve}, such as a scenario and "--allow=skipped". */
    public AssizeExtension(String... arguments) {
        this.arguments = List.of(arguments);
    }

    /** Starts the server if it is needed before a test. */
    @Override
    public synchronized Map<String, String> environment() {
        if (test != null && server != null) return server.environment;
        try {
            if (!wasUsedOutsideTest) {
                if (server != null) server.stop();
                prepareEmptyCluster();
            }
        } catch (IOException error) {
            throw new IllegalStateException("cannot start assize serve", error);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while assize serve was starting", error);
        }
        wasUsedOutsideTest = true;
        return server.environment;
    }

    @Override
    public String request(String method, String path, String body) {
        if (classes.get() > 0 || test != null) return super.request(method, path, body);
        throw new IllegalStateException("the cluster can be controlled only while its tests run, "
                + "and only if the field is annotated with @RegisterExtension");
    }

    @Override
    public void accepted(String identity) {
        if (wasUsedOutsideTest && classes.get() > 0) {
            throw new IllegalStateException("accepted() is not available if the tests share one "
                    + "cluster, because accepted records are checked only when a cluster ends");
        }
        super.accepted(identity);
    }

    /** States that the current test must lose acknowledged records. It fails if it loses none. */
    public void expectLoss() {
        expectsLoss = true;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        classes.incrementAndGet();
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        turn.acquire();
        synchronized (this) {
            test = context;
            expectsLoss = false;
            if (!wasUsedOutsideTest) {
                prepareEmptyCluster();
            } else if (!server.isRunning()) {
                throw server.ended("has stopped");  // A new server would have other ports.
            } else if (shared == null && classes.get() > 0) {
                shared = new SharedSession(this, server);
            }
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        if (test != context) return;
        try {
            Throwable thrown = context.getExecutionException().orElse(null);
            boolean hasFailed = thrown != null && !(thrown instanceof TestAbortedException);
            if (shared != null) {
                shared.judge(hasFailed, expectsLoss);
            } else if (server != null) {
                judge(hasFailed);
            }
        } finally {
            test = null;
            turn.release();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
        // Classes that inherit the field may run at the same time, and another may just be starting.
        turn.acquire();
        try {
            if (classes.get() == 1 && shared != null) shared.judgeClass();
            if (classes.get() == 1 && server != null && !wasUsedOutsideTest) server.stop();
        } finally {
            classes.decrementAndGet();
            turn.release();
        }
    }

    private void prepareEmptyCluster() throws IOException, InterruptedException {
        if (server == null || !server.isRunning()) {
            server = null;
            server = new Server(arguments);
            return;
        }
        // This cluster has run since the last test, and so have the faults of its scenario.
        Server.remove(Path.of(member(reset("report=0"), "folder")));
    }

    private void judge(boolean hasFailed) throws IOException, InterruptedException {
        String run = reset("report=" + (hasFailed ? 1 : 0)
                + "&loss=" + (expectsLoss ? "expected" : "forbidden"));
        // Open clients would find the next cluster on these ports. A fault can hide them.
        boolean mayHaveClients = !member(run, "open_connections").equals("0")
                || !member(run.substring(run.lastIndexOf("\"stats\":")), "faults").equals("0");
        if (mayHaveClients || classes.get() == 0) server.stop();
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
