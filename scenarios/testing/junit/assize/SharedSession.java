package assize;

import static assize.Cluster.member;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The verdicts of tests that share one cluster, which runs until the JVM exits.
 *
 * <p>The cluster is never reset, because open clients would keep the producer ids and the offsets
 * of the old cluster. A test is therefore judged by the change in the provisional verdict.
 */
final class SharedSession {
    private static final String HEAL_TIMEOUT = "120s";  // The default of phases.within.
    private static final String SURVIVES = "durability.acked-survives";
    private static final String TEXT = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    // These patterns depend on the order of the members in verdict.json.
    private static final Pattern VIOLATION = Pattern.compile("(?s)\"name\":\"([^\"]+)\","
            + "\"promised\":(true|false),\"status\":\"violated\".*?\"cases\":(\\d+)");
    private static final Pattern UNMET = Pattern.compile(
            "\\{\"(?:name|property)\":\"([^\"]+)\"[^{}]*\"met\":false");
    private static final Pattern IDLE_FAULT = Pattern.compile(
            "\"id\":(\\d+),(?:" + TEXT + "|[^\"{])*?\"hits\":0,");
    private static final Pattern STEP = Pattern.compile(
            "\"time\":" + TEXT + "[^{}]*?\"sentence\":" + TEXT);

    private final Cluster cluster;
    private final Server server;
    private final Set<String> knownProblems = new HashSet<>();
    private long knownLosses;
    private boolean hasPassedSoFar = true;  // True if the previous verdict had the exit code 0.
    private volatile boolean keepsRun;

    SharedSession(Cluster cluster, Server server) {
        this.cluster = cluster;
        this.server = server;
        Runtime.getRuntime().addShutdownHook(new Thread(this::finish, "assize-shutdown"));
    }

    /** Heals the cluster, and throws AssertionError if the test that has just ended must fail. */
    void judge(boolean hasFailed, boolean expectsLoss) {
        List<String> reasons = new ArrayList<>();
        cluster.heal();
        try {
            cluster.await("healthy", HEAL_TIMEOUT);
        } catch (IllegalStateException error) {
            reasons.add("The cluster did not recover: " + error.getMessage());
        }
        String verdict = cluster.verdict();
        long losses = Long.parseLong(member(from(verdict, "account"), "lost"));
        long lost = losses - knownLosses;
        knownLosses = Math.max(knownLosses, losses);
        if (lost > 0 && !expectsLoss) {
            reasons.add("Acknowledged records lost in this test: " + lost + ".");
        } else if (lost <= 0 && expectsLoss) {
            reasons.add("This test expects a loss, but it lost no acknowledged record.");
        }
        boolean passes = member(verdict, "exit_code").equals("0");
        for (String problem : problemsIn(verdict)) {
            if (knownProblems.add(problem) && !passes) reasons.add(problem);
        }
        // With --strict, an expected loss also changes the exit code.
        if (reasons.isEmpty() && hasPassedSoFar && !passes && lost <= 0) {
            reasons.add("The session stopped passing during this test.");
        }
        hasPassedSoFar = passes;
        if (reasons.isEmpty() && !hasFailed) return;
        keepsRun = true;
        throw new AssertionError(explanation(reasons, from(verdict, "report")));
    }

    /** Returns a sentence for each problem other than a loss. It changes if the problem recurs. */
    private List<String> problemsIn(String verdict) {
        List<String> problems = new ArrayList<>();
        boolean isStrict = verdict.contains("\"strict\":true");
        VIOLATION.matcher(verdict).results()
                .filter(each -> !each.group(1).equals(SURVIVES))
                .filter(each -> isStrict || each.group(2).equals("true"))
                .forEach(each -> problems.add("The guarantee " + each.group(1)
                        + " is violated. Cases so far: " + each.group(3) + "."));
        UNMET.matcher(verdict).results().forEach(
                each -> problems.add("The requirement for " + each.group(1) + " is not met."));
        IDLE_FAULT.matcher(cluster.request("GET", "/api/faults", "")).results().forEach(
                each -> problems.add("The fault " + each.group(1) + " did not take effect."));
        return problems;
    }

    private String explanation(List<String> reasons, String report) {
        List<String> lines = new ArrayList<>(reasons);
        lines.add("The following result covers all tests that have shared this cluster.");
        lines.add(member(from(report, "headline"), "line"));
        STEP.matcher(report).results().forEach(step -> lines.add(
                "  " + member(step.group(), "time") + "  " + member(step.group(), "sentence")));
        lines.add("Report (written when the JVM exits): " + server.report());
        return String.join("\n", lines);
    }

    /** Returns the rest of a JSON text, starting at the first object with that name. */
    private static String from(String json, String name) {
        return json.substring(json.indexOf('"' + name + "\":{"));
    }

    /** Ends the session. The final verdict is only printed, because no test is left to fail. */
    private void finish() {
        try {
            if (server.end() == 0 && !keepsRun) {
                server.removeLastRun();
            } else {
                System.err.print("The final verdict of the shared cluster:\n" + server.verdict());
            }
        } catch (IOException | InterruptedException error) {
            error.printStackTrace();
        }
    }
}
