package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.HttpProbe.Answer;
import io.millrace.testkit.OpenApiValidator;
import io.millrace.testkit.RequiresFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules for every operation of a broker. */
class OpenApiDocumentTest {
    private static final String DESTRUCTIVE =
            "DELETE .*|POST .*/(empty|abort|reset|retire|discard|shrink|elections|promote|resources)";

    /** It deletes nothing, and must ignore the body that clients of the Strimzi bridge send. */
    private static final String UNSUBSCRIBE = "DELETE /consumers/{group}/instances/{name}/subscription";

    private static final Map<String, JsonNode> OPERATIONS = new TreeMap<>();
    private static HttpNode node;
    private static HttpProbe http;
    private static JsonNode document;

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        node = HttpNode.start(dir.resolve("node"), "offsets.topic.num.partitions", "1");
        http = node.http();
        document = OpenApiValidator.parse(http.get("/openapi.json").body());
        document.get("paths")
                .forEachEntry((path, item) -> item.forEachEntry(
                        (verb, operation) -> OPERATIONS.put(verb.toUpperCase(Locale.ROOT) + " " + path, operation)));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void everyOperationHasASuccessSchema() {
        assertThat(OPERATIONS.keySet())
                .hasSizeGreaterThan(50)
                .filteredOn(name -> !hasSuccessSchema(name, Objects.requireNonNull(OPERATIONS.get(name))))
                .isEmpty();
    }

    private static boolean hasSuccessSchema(String name, JsonNode operation) {
        var successes = operation
                .path("responses")
                .propertyStream()
                .filter(response -> response.getKey().startsWith("2"))
                .toList();
        return !successes.isEmpty()
                && successes.stream().allMatch(response -> {
                    JsonNode content = response.getValue().path("content");
                    return content.isEmpty()
                            ? response.getKey().equals("204") || name.startsWith("HEAD")
                            : content.valueStream()
                                    .noneMatch(body -> body.path("schema").isEmpty());
                });
    }

    @Test
    void everyOperationHasATagAndOnlyApplicationRoutesAcceptApiTokens() {
        List<String> tags = document.get("tags").findValuesAsText("name");

        OPERATIONS.forEach((name, operation) -> {
            JsonNode security = operation.has("security") ? operation.get("security") : document.get("security");
            assertThat(operation.at("/tags/0").asText()).as(name).isIn(tags);
            assertThat(security.findValues("apiToken")).as(name).hasSize(name.contains(" /api/v1/") ? 1 : 0);
            assertThat(security.valueStream().flatMap(JsonNode::propertyStream))
                    .as(name)
                    .allMatch(
                            scheme -> document.at("/components/securitySchemes").has(scheme.getKey()));
        });
    }

    @Test
    void theApplicationApiHasDescriptionsAndValidExamplesThroughout() {
        OpenApiValidator validator = new OpenApiValidator(document.toString());
        Map<String, JsonNode> operations = Maps.filterKeys(OPERATIONS, name -> name.contains(" /api/v1/"));
        Set<String> faults = new TreeSet<>();

        operations.forEach((name, operation) -> {
            checkDescription(name, operation, faults);
            operation
                    .get("parameters")
                    .forEach(parameter -> checkDescription(name + " " + parameter.get("name"), parameter, faults));
            Stream<JsonNode> responses = operation
                    .get("responses")
                    .propertyStream()
                    .filter(response -> !response.getKey().equals("default"))
                    .map(Map.Entry::getValue);
            Stream.concat(Stream.of(operation.path("requestBody")), responses)
                    .flatMap(message -> message.path("content").valueStream())
                    .forEach(body -> {
                        checkFields(name, body.get("schema"), faults);
                        List<String> violations = body.has("example")
                                ? validator.schemaViolations(body.get("schema"), body.get("example"))
                                : List.of("missing");
                        violations.forEach(violation -> faults.add("Example of " + name + ": " + violation));
                    });
        });

        assertThat(operations).isNotEmpty();
        assertThat(faults).isEmpty();
    }

    private static void checkFields(String where, JsonNode schema, Set<String> faults) {
        schema.findValues("properties")
                .forEach(fields -> fields.forEachEntry((name, field) -> {
                    checkDescription(where + " " + name, field, faults);
                    checkFields(where + " " + name, field, faults);
                }));
        schema.findValuesAsText("$ref")
                .forEach(reference -> checkFields(reference, document.at(reference.substring(1)), faults));
    }

    private static void checkDescription(String where, JsonNode element, Set<String> faults) {
        if (element.path("description").asText().isBlank()) {
            faults.add(where + " has no description");
        }
    }

    @Test
    void generatorsGetUniqueNames() {
        assertThat(OPERATIONS.values())
                .extracting(operation -> operation.get("operationId").asText())
                .doesNotHaveDuplicates();
        assertThat(document.at("/components/schemas").propertyStream().map(Map.Entry::getKey))
                .as("records that share their name with another")
                .filteredOn(name -> name.contains("."))
                .isEmpty();
    }

    @Test
    void everyDestructiveRouteHasADryRunAndRejectsUnknownInput() {
        http.createTopic("1", 2);
        SoftAssertions softly = new SoftAssertions();

        OPERATIONS.forEach((name, operation) -> {
            if (name.equals(UNSUBSCRIBE) || !(name.matches(DESTRUCTIVE) || operation.has("x-destructive"))) {
                return;
            }
            softly.assertThat(operation.has("x-destructive")).as(name).isTrue();
            softly.assertThat(operation.get("parameters").findValuesAsText("name"))
                    .as(name)
                    .contains("dry_run");
            String[] request = name.replaceAll("\\{[a-z_]+}", "1").split(" ", 2);
            for (Answer response : List.of(
                    send(request[0], request[1] + "?dryrun=true", "{}"),
                    send(request[0], request[1], "{\"dryrun\":true}"))) {
                softly.assertThat(response.status()).as(name).isIn(400, 422);
                softly.assertThat(response.body()).as(name).contains("dryrun");
            }
        });

        softly.assertAll();
    }

    @Test
    void aBodyThatWouldLimitADeletionIsNotIgnored() {
        http.createTopic("kept", 1);
        http.produceNumbers("kept", 0, 3);

        List<Answer> responses = List.of(
                send("POST", "/admin/topics/kept/empty", "{\"partitions\":[0]}"),
                send("POST", "/admin/topics/kept/empty", "{\"dry_run\":true}"),
                send("DELETE", "/admin/topics/kept", "{\"dry_run\":true}"));

        assertThat(responses).extracting(Answer::status).containsOnly(400);
        assertThat(http.get("/topics/kept/partitions/0/records").array()).hasSize(3);
    }

    @Test
    void aBodyWithoutAnInstructionIsIgnored() {
        for (String body :
                List.of("null", " [ ] ", "\"\"", "\r\n", "{\"topic\":\"gone\",\"dry_run\":false,\"x\":null}")) {
            http.createTopic("gone", 1);

            Answer other = send("DELETE", "/admin/topics/gone", "{\"topic\":\"other\"}");
            Answer deleted = send("DELETE", "/admin/topics/gone", body);

            assertThat(other.status()).isEqualTo(400);
            assertThat(deleted.status()).as(body).isEqualTo(200);
            assertThat(http.get("/topics/gone").status()).as(body).isEqualTo(404);
        }
    }

    @Test
    @RequiresFeature("schemas")
    void theRegistryRejectsOnlyUnknownInputThatResemblesAnInstruction() {
        String subject = "/subjects/lenient";
        http.post(subject + "/versions", "{\"schema\":\"\\\"int\\\"\"}");

        for (String name :
                List.of("dryRun", "dry-run", "DRY_RUN", "dyr_run", "validate_only", "permanant", "version")) {
            assertThat(http.delete(subject + "?" + name + "=1").status())
                    .as(name)
                    .isEqualTo(400);
            assertThat(send("DELETE", subject, "{\"" + name + "\":1}").status())
                    .as(name)
                    .isEqualTo(400);
        }
        assertThat(http.delete(subject + "?dry_run=true&dry_run=false").status())
                .isEqualTo(400);

        assertThat(send("DELETE", subject + "?_=1&_=2&permanent=false&permanent=false", "{\"comment\":\"old\"}")
                        .array())
                .containsExactly(1);
    }

    @Test
    void aDryRunKeepsAConsumerAndItsSubscription() {
        String consumer = "/consumers/g/instances/c";
        String topics = "{\"topics\":[\"read\"]}";
        http.post("/consumers/g", "{\"name\":\"c\"}");
        http.post(consumer + "/subscription", topics);

        List<Answer> plans =
                List.of(http.delete(consumer + "?dry_run=true"), http.delete(consumer + "/subscription?dry_run=true"));

        assertThat(plans).extracting(Answer::status).containsOnly(200);
        assertThat(send("DELETE", consumer + "/subscription", "{\"dry_run\":true}")
                        .status())
                .isEqualTo(400);
        assertThat(http.get(consumer + "/subscription").json().getJsonArray("topics"))
                .containsExactly("read");
        assertThat(send("DELETE", consumer + "/subscription", topics).status()).isEqualTo(204);
    }

    @Test
    @RequiresFeature("schemas")
    void aLenientRouteNeverIgnoresADryRun() {
        String schema = "{\"schema\":\"\\\"int\\\"\",\"later\":1}";

        assertThat(http.post("/subjects/s/versions?dry_run=true", schema).status())
                .isEqualTo(400);
        assertThat(http.post("/subjects/s/versions?later=1", schema).status()).isEqualTo(200);
        assertThat(http.delete("/subjects/s?dry_run=true").array()).containsExactly(1);
        assertThat(http.get("/subjects").array()).containsExactly("s");
    }

    private static Answer send(String method, String target, String body) {
        return http.send(method, target, "application/json", body, "Accept", "*/*");
    }
}
