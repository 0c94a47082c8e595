package io.millrace.testkit;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Asks a node everything that its description of itself names, once, with curl: reads of what is there, changes of what is not. Immutable.
 *
 * @param base address of the node
 * @param options of curl for each request, such as a login
 * @param there parameters of paths that name something
 */
public record EveryAnswer(String base, List<String> options, Map<String, String> there) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long STREAM_SECONDS = 2;
    private static final List<String> METHODS = List.of("get", "post", "put", "patch", "delete");

    public EveryAnswer {
        options = List.copyOf(options);
        there = Map.copyOf(there);
    }

    /** One request. */
    private record Question(String method, String target) {}

    /** Returns the headers and body of each response. They are saved in {@code directory}, because process output is cut short. */
    public List<String> all(Path directory) throws Exception {
        String description = curl(List.of(new Question("get", "/openapi.json")), false, PATIENCE.toSeconds(), directory)
                .getFirst();
        return curl(questions(new JsonObject(description)), true, STREAM_SECONDS, directory);
    }

    private List<Question> questions(JsonObject description) {
        List<Question> questions = new ArrayList<>();
        JsonObject paths = description.getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : METHODS) {
                JsonObject operation = paths.getJsonObject(path).getJsonObject(method);
                if (operation != null) {
                    String tentative = mayBeTried(operation) ? "?dry_run=true" : "";
                    questions.add(new Question(method, filled(path, method.equals("get")) + tentative));
                }
            }
        }
        return questions;
    }

    private static boolean mayBeTried(JsonObject operation) {
        return operation.getJsonArray("parameters", new JsonArray()).stream()
                .anyMatch(parameter -> "dry_run".equals(((JsonObject) parameter).getString("name")));
    }

    private String filled(String path, boolean reads) {
        String filled = path;
        for (Map.Entry<String, String> parameter : there.entrySet()) {
            filled = reads ? filled.replace("{" + parameter.getKey() + "}", parameter.getValue()) : filled;
        }
        return filled.replaceAll("\\{(partition|offset|broker)}", "99").replaceAll("\\{[a-z_]+}", "nothing-there");
    }

    private List<String> curl(List<Question> questions, boolean heads, long seconds, Path directory) throws Exception {
        List<String> command = new ArrayList<>();

        List<Path> files = new ArrayList<>();
        for (Question question : questions) {
            Path file = Files.createTempFile(directory, "response", ".txt");
            files.add(file);
            command.add(command.isEmpty() ? "curl" : "--next");
            command.addAll(List.of(
                    "-sS", "-m", Long.toString(seconds), "-X", question.method().toUpperCase(Locale.ROOT)));
            command.addAll(heads ? List.of("-i") : List.of());
            command.addAll(question.method().equals("get") ? List.of() : List.of("-d", "{}"));
            command.addAll(List.of("-H", "Content-Type: application/json"));
            command.addAll(List.of("-o", file.toString()));
            command.addAll(options);
            command.add(base + question.target());
        }
        try (ChildProcess curl = ChildProcess.start("curl", command)) {
            curl.feed("".getBytes(StandardCharsets.UTF_8));
            curl.awaitExit(PATIENCE);
            List<String> responses = new ArrayList<>();
            for (int i = 0; i < files.size(); i++) {
                responses.add(new String(Files.readAllBytes(files.get(i)), StandardCharsets.UTF_8));
                if (responses.get(i).isEmpty() && seconds == STREAM_SECONDS) {
                    // On a busy machine, a response can take longer than the wait for a stream.
                    responses.set(
                            i,
                            curl(List.of(questions.get(i)), heads, 15 * seconds, directory)
                                    .getFirst());
                } else if (responses.get(i).isEmpty()) {
                    throw new AssertionError("no response to " + questions.get(i) + ": " + curl.stderr());
                }
            }
            return responses;
        }
    }
}
