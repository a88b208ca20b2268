package assize;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A client of the HTTP API of {@code assize serve}: docs/reference/http-api.md. Threads may share it.
 *
 * <p>Durations are texts such as "500ms", and targets those of scenarios: "leader(orders-0)".
 * Each method throws IllegalStateException with the API's sentence if its request fails.
 */
public abstract class Cluster {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(....)|(.))");

    /** Returns the variables that the session prints, such as ASSIZE_CLIENT_CONFIG. */
    public abstract Map<String, String> environment();

    public String bootstrapServers() {
        return environment().get("KAFKA_BOOTSTRAP_SERVERS");
    }

    /** Begins any [[fault]], given as JSON, and returns its id. */
    public int fault(String json) {
        return Integer.parseInt(member(request("POST", "/api/faults", json), "id"));
    }

    /** Crashes a node until heal(). */
    public int crash(String target) {
        return fault("{\"crash\": " + quoted(target) + "}");
    }

    public int crash(String target, String duration) {
        return fault("{\"crash\": " + quoted(target) + ", \"for\": " + quoted(duration) + "}");
    }

    public void heal() {
        request("DELETE", "/api/faults", "");
    }

    public void heal(int fault) {
        request("DELETE", "/api/faults/" + fault, "");
    }

    /** Waits for "healthy", or for a condition in JSON: {"group": "g", "members": 3}. */
    public void await(String until, String timeout) {
        String condition = until.strip().startsWith("{") ? until : quoted(until);
        request("POST", "/api/wait",
                "{\"until\": " + condition + ", \"timeout\": " + quoted(timeout) + "}");
    }

    public void await(String until) {
        await(until, "30s");
    }

    /** States that the application must write a record with this key or value. */
    public void accepted(String identity) {
        Path report = Path.of(environment().get("ASSIZE_REPORT"));
        try {
            Files.writeString(report, "accepted " + identity + "\n", StandardOpenOption.APPEND);
        } catch (IOException error) {
            throw new IllegalStateException("cannot write " + report, error);
        }
    }

    /** Returns the nodes, topics, groups and transactions at this instant, as JSON. */
    public String cluster() {
        return request("GET", "/api/cluster", "");
    }

    /** Returns verdict.json so far. */
    public String verdict() {
        return request("GET", "/api/verdict", "");
    }

    /** Calls any route, and returns the body of the reply. */
    public String request(String method, String path, String body) {
        String url = environment().get("ASSIZE_URL");
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Authorization", "Bearer " + environment().get("ASSIZE_TOKEN"))
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
        try {
            HttpResponse<String> reply = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            if (reply.statusCode() == 200) return reply.body();
            String field = member(reply.body(), "field");
            throw new IllegalStateException(
                    (field == null ? "" : field + ": ") + member(reply.body(), "error"));
        } catch (IOException error) {
            throw new IllegalStateException("cannot reach assize serve at " + url, error);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted in " + method + " " + path, error);
        }
    }

    /** Returns the first member of that name, at any depth, that is a text or a count; or null. */
    static String member(String json, String name) {
        String value = "(?:(\\d+)|\"((?:[^\"\\\\]++|\\\\.)*+)\")";
        Matcher found = Pattern.compile(quoted(name) + ":\\s*" + value).matcher(json);
        if (!found.find()) return null;
        if (found.group(1) != null) return found.group(1);
        return ESCAPE.matcher(found.group(2)).replaceAll(escape -> {
            char meant = escape.group(1) != null ? (char) Integer.parseInt(escape.group(1), 16)
                    : "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(escape.group(2)));
            return Matcher.quoteReplacement(String.valueOf(meant));
        });
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
