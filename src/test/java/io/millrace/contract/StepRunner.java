package io.millrace.contract;

import io.millrace.cli.terminal.CapturedConsole;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Runs the steps of a {@link Script} against one broker. Confined to the test's thread. */
final class StepRunner {
    /** Separates a request from the media type that it accepts, which selects one of the REST proxy dialects. */
    private static final String ACCEPT = " ACCEPT ";

    private final HttpProbe http;

    /** What a step showed. It is {@code repeatable} if it changed nothing. */
    record Observation(Facts facts, String text, boolean repeatable) {
        private static final int MAX_EXCERPT_CHARS = 400;
        private static final Pattern SUCCESS = Pattern.compile("2\\d\\d |exit 0 ");

        /** A produce response has the status 200 even if it rejects a record. */
        private static final Pattern REJECTED_PART = Pattern.compile("\"error_code\":[1-9]");

        boolean succeeded() {
            return SUCCESS.matcher(text).lookingAt()
                    && !REJECTED_PART.matcher(text).find();
        }

        String excerpt() {
            return text.substring(0, Math.min(MAX_EXCERPT_CHARS, text.length()));
        }
    }

    StepRunner(HttpProbe http) {
        this.http = http;
    }

    Observation run(String step) throws IOException {
        String[] parts = step.split(ACCEPT, 2);
        String[] words = parts[0].split(" ", 3);
        String[] headers = parts.length > 1 ? new String[] {"Accept", parts[1]} : new String[0];
        return switch (words[0]) {
            case "routes" -> new Observation(Inventories.routes(http), "", false);
            case "options" -> new Observation(Inventories.options(), "", false);
            case "config-keys" -> new Observation(Inventories.configKeys(), "", false);
            case "alert-rules" -> new Observation(Inventories.alertRules(), "", false);
            case "metrics" -> new Observation(Inventories.metrics(http), "", true);
            case "millrace", "columns", "lines" -> command(step.split(" "));
            default -> request(words[0], words[1], words.length > 2 ? words[2] : "", headers);
        };
    }

    private Observation request(String method, String path, String body, String[] headers) {
        String[] typeAndBody = body.startsWith("application/")
                ? body.split(" ", 2)
                : new String[] {body.isEmpty() ? "" : "application/json", body};
        HttpProbe.Answer response = http.send(method, path, typeAndBody[0], typeAndBody[1], headers);
        String type = response.mediaType().replaceFirst(";.*", "");
        Facts facts = new Facts().add(("status " + response.status() + " " + type).strip());
        if (type.equals("text/event-stream")) {
            String event = "message";
            for (String line : response.body().lines().toList()) {
                if (line.startsWith("event:")) {
                    event = line.substring("event:".length()).strip();
                } else if (line.startsWith("data:") && !event.equals("progress")) { // Sent only by a slow search.
                    facts.addJson(event, Json.decodeValue(line.substring("data:".length())));
                }
            }
        } else if (type.endsWith("ndjson")) {
            response.body().lines().forEach(line -> facts.addJson("$", Json.decodeValue(line)));
        } else if (type.endsWith("json") && !response.body().isEmpty()) {
            facts.addJson("$", Json.decodeValue(response.body()));
        }
        boolean repeatable = method.equals("GET") || path.contains("dry_run=true") || response.status() == 503;
        return new Observation(facts, response.status() + " " + response.body(), repeatable);
    }

    private static Observation command(String[] words) {
        CapturedConsole console = new CapturedConsole("");
        int exitCode = console.runner().run(Arrays.copyOfRange(words, 1, words.length));
        Facts facts = new Facts().add("exit " + exitCode);
        if (words[0].equals("columns")) {
            console.out().lines().limit(1).forEach(header -> facts.add(header.replaceAll(" {2,}", ", ")));
        } else if (words[0].equals("lines")) {
            console.out().lines().forEach(facts::add);
        } else if (Arrays.asList(words).contains("--json")) {
            try {
                console.out().lines().forEach(line -> facts.addJson("$", Json.decodeValue(line)));
            } catch (DecodeException invalid) {
                return new Observation(new Facts(), "invalid JSON: " + console.out(), false);
            }
        }
        return new Observation(facts, "exit " + exitCode + " " + console.out() + console.err(), false);
    }
}
