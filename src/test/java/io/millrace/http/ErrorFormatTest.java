package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorFormatTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*/*                                                         | PROBLEM   | PROBLEM",
                "application/json                                            | PROBLEM   | PROBLEM",
                "application/vnd.kafka.json.v2+json, */*                     | PROBLEM   | PROBLEM",
                "application/vnd.kafka.v2+json                               | CONFLUENT | CONFLUENT",
                "application/vnd.kafka.binary.v2+json, application/vnd.kafka.v2+json;q=0.5 | CONFLUENT | CONFLUENT",
                "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2        | CONFLUENT | PROBLEM",
                "application/vnd.kafka.json.v2+json                          | STRIMZI   | PROBLEM",
                "                                                            | STRIMZI   | PROBLEM"
            })
    void isDecidedByWhatAClientAccepts(@Nullable String accept, ErrorFormat ofProxies, ErrorFormat elsewhere) {
        assertThat(ErrorFormat.of(accept, true)).isEqualTo(ofProxies);
        assertThat(ErrorFormat.of(accept, false)).isEqualTo(elsewhere);
    }

    private static JsonObject said(Problem problem, ErrorFormat errorFormat) {
        return new JsonObject(problem.toReply(errorFormat).body());
    }

    @Test
    void saysWhatTheClientsOfEachProxyLookFor() {
        Problem problem = new Problem(ProblemCode.CONSUMER_NOT_FOUND, "Consumer 'c' does not exist.");

        assertThat(said(problem, ErrorFormat.PROBLEM))
                .isEqualTo(new JsonObject()
                        .put("type", "about:blank")
                        .put("title", "Consumer instance not found")
                        .put("status", 404)
                        .put("detail", "Consumer 'c' does not exist.")
                        .put("error_code", 40403)
                        .put("message", "Consumer 'c' does not exist."));
        assertThat(said(problem, ErrorFormat.CONFLUENT))
                .isEqualTo(new JsonObject()
                        .put("error_code", 40403)
                        .put("message", "Consumer instance not found. Consumer 'c' does not exist."));
        assertThat(said(problem, ErrorFormat.STRIMZI))
                .isEqualTo(new JsonObject()
                        .put("error_code", 404)
                        .put("message", "The specified consumer instance was not found.")
                        .put("detail", "Consumer 'c' does not exist."));
    }

    @Test
    void hasTheStatusForACodeWhereAProxyHasNoneOfItsOwn() {
        Problem problem = new Problem(ProblemCode.BAD_BASE64, "The value is not valid base64.");

        assertThat(problem.codeIn(ErrorFormat.PROBLEM)).isEqualTo(42206);
        assertThat(problem.codeIn(ErrorFormat.CONFLUENT)).isEqualTo(422);
        assertThat(problem.codeIn(ErrorFormat.STRIMZI)).isEqualTo(422);
    }

    @Test
    void listsWhatTheValidationOfStrimziFinds() {
        Problem problem = new Problem(ProblemCode.UNKNOWN_FIELD, "Unknown field 'a'.", List.of("Property \"a\""));

        JsonObject said = said(problem, ErrorFormat.STRIMZI);

        assertThat(said.getString("message")).isEqualTo("Validation error on: Schema validation error");
        assertThat(said.getJsonArray("validation_errors")).containsExactly("Property \"a\"");
    }

    @Test
    void hasTheStatusesOfStrimzi() {
        Problem problem = new Problem(ProblemCode.NOT_SUBSCRIBED, "Consumer 'c' is not subscribed.");

        assertThat(problem.toReply(ErrorFormat.STRIMZI).status()).isEqualTo(500);
        assertThat(problem.toReply(ErrorFormat.CONFLUENT).status()).isEqualTo(409);
    }
}
