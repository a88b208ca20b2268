package assize;

import static assize.Cluster.member;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The verdicts of tests that share one cluster, which runs until the JVM exits.
 *
 * <p>The cluster is never reset, because open clients would keep the producer ids and the offsets
 * of the old cluster. A test is therefore judged by the change in the provisional verdict, and a
 * class by the final verdict of a replay.
 */
final class SharedSession {
    private static final String HEAL_TIMEOUT = "120s";  // The default of phases.within.
    private static final List<String> OF_LOSS = List.of("lost", "durability.acked-survives");
    private static final String TEXT = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern OBJECTIONS = Pattern.compile("\"objections\":\\s*\\{[^}]*");
    private static final Pattern COUNT = Pattern.compile("\"([^\"]+)\":\\s*(\\d+)");
    private static final Pattern STEP = Pattern.compile(
            "\"time\":" + TEXT + "[^{}]*?\"sentence\":" + TEXT);

    private final Cluster cluster;
    private final Server server;
    private final Map<String, Long> knownCases = new HashMap<>();
    private int knownFaults;
    private boolean wasOpen;  // True if the previous verdict was undecided.
    private volatile boolean keepsRun;

    SharedSession(Cluster cluster, Server server) {
        this.cluster = cluster;
        this.server = server;
        Runtime.getRuntime().addShutdownHook(new Thread(this::finish, "assize-shutdown"));
    }

    /** Heals the cluster, and throws AssertionError if the test that has just ended must fail. */
    void judge(boolean hasFailed, boolean expectsLoss) throws IOException, InterruptedException {
        List<String> reasons = idleFaults();
        cluster.heal();
        try {
            cluster.await("healthy", HEAL_TIMEOUT);
        } catch (IllegalStateException error) {
            reasons.add("The cluster did not recover: " + error.getMessage());
        }
        String soFar = cluster.verdict();
        addNews(expectsLoss ? server.replay(soFar, "--json") : soFar, expectsLoss, reasons);
        if (reasons.isEmpty() && !hasFailed) return;
        String report = from(soFar, "report");
        List<String> story = new ArrayList<>(List.of(member(from(report, "headline"), "line")));
        STEP.matcher(report).results().forEach(step -> story.add(
                "  " + member(step.group(), "time") + "  " + member(step.group(), "sentence")));
        fail(reasons, String.join("\n", story));
    }

    /** Throws AssertionError for a harm that only the end of a session shows. */
    void judgeClass() throws IOException, InterruptedException {
        String soFar = cluster.verdict();
        List<String> reasons = new ArrayList<>();
        addNews(server.replay(soFar, "--json"), false, reasons);
        if (!reasons.isEmpty()) fail(reasons, server.replay(soFar, ""));
    }

    /** Returns a sentence for each new fault that has had no effect, and was not withdrawn. */
    private List<String> idleFaults() {
        List<String> reasons = new ArrayList<>();
        String[] faults = cluster.request("GET", "/api/faults", "").split("\\{\"id\":");
        for (; knownFaults + 1 < faults.length; knownFaults++) {
            String fault = faults[knownFaults + 1];
            if (member(fault, "hits").equals("0") && !fault.contains("\"optional\":true")
                    && !fault.contains("it was ended before it began")) {
                reasons.add("The fault " + (knownFaults + 1) + " did not take effect.");
            }
        }
        return reasons;
    }

    /** Adds a sentence for each reason to fail that is new in this verdict, or has more cases. */
    private void addNews(String verdict, boolean expectsLoss, List<String> reasons) {
        String account = from(verdict, "account");
        long lost = growth("records lost", member(account, "lost"));
        if (expectsLoss && lost <= 0) {
            reasons.add("This test expects a loss, but it lost no acknowledged record.");
        }
        String objections = OBJECTIONS.matcher(verdict).results().map(MatchResult::group)
                .findFirst().orElse("");
        COUNT.matcher(objections).results().forEach(each -> {
            long cases = growth(each.group(1), each.group(2));
            if (cases > 0 && !(expectsLoss && OF_LOSS.contains(each.group(1)))) {
                reasons.add("New cases of " + each.group(1) + ": " + cases + ".");
            }
        });
        // Tests that send no record are judged by their own assertions.
        boolean isOpen = member(verdict, "result").equals("undecided")
                && !member(account, "sent").equals("0");
        if (isOpen && !wasOpen && reasons.isEmpty()) reasons.add("The result is undecided.");
        wasOpen = isOpen;
    }

    private long growth(String name, String count) {
        long before = knownCases.getOrDefault(name, 0L);
        return knownCases.merge(name, Long.parseLong(count), Math::max) - before;
    }

    private void fail(List<String> reasons, String story) {
        keepsRun = true;
        throw new AssertionError(String.join("\n", reasons)
                + "\nThe following result covers all tests that have shared this cluster.\n" + story
                + "\nReport (written when the JVM exits): " + server.report());
    }

    /** Returns the rest of a JSON text, starting at the first object with that name. */
    private static String from(String json, String name) {
        return json.substring(json.indexOf('"' + name + "\":"));
    }

    /** Ends the session. The final verdict is only printed, because no test is left to fail. */
    private void finish() {
        try {
            if (server.end() != 1 && !keepsRun) {
                server.removeLastRun();
            } else {
                System.err.print("The final verdict of the shared cluster:\n" + server.verdict());
            }
        } catch (IOException | InterruptedException error) {
            error.printStackTrace();
        }
    }
}
