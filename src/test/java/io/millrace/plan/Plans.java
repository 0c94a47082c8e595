package io.millrace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.HttpProbe;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Compares a dry run with the request that follows it. Immutable. */
record Plans(HttpProbe http, List<String> headers) {
    Plans(HttpProbe http) {
        this(http, List.of());
    }

    /**
     * Asserts that the dry run and another plan ID change nothing, that the request then changes the state, and that both responses are equal.
     *
     * @param request the method and the path
     * @param state reads what the request changes
     * @param ignored the fields that only one of the responses has, or that depend on the time
     * @return the response to the dry run
     */
    String verify(String request, String body, Supplier<Object> state, String... ignored) {
        Object before = state.get();

        String withQuery = request + (request.contains("?") ? "&" : "?");
        String plan = send(withQuery + "dry_run=true", body);
        Optional<String> planId =
                Optional.ofNullable(without(plan) instanceof JsonObject fields ? fields.getString("plan_id") : null);
        planId.ifPresent(
                id -> assertThat(answer(withQuery + "plan_id=other", body).status())
                        .as(request)
                        .isEqualTo(422));
        assertThat(state.get()).as("the state after the dry run of " + request).isEqualTo(before);
        String outcome = send(planId.map(id -> withQuery + "plan_id=" + id).orElse(request), body);
        assertThat(without(plan, ignored)).as(request).isEqualTo(without(outcome, ignored));
        Await.until(request + " has an effect", () -> !state.get().equals(before));
        return plan;
    }

    /** As above, for a state that one GET request returns. */
    String verify(String request, String body, String statePath, String... ignored) {
        return verify(request, body, () -> http.get(statePath).body(), ignored);
    }

    /** Sends a request that must succeed. The body has single quotes in place of double ones. */
    String send(String request, String body) {
        HttpProbe.Answer answer = answer(request, body);
        assertThat(answer.status()).as(request + ": " + answer.body()).isBetween(200, 299);
        return answer.body();
    }

    HttpProbe.Answer answer(String request, String body) {
        String[] words = request.split(" ", 2);
        return http.send(
                words[0],
                words[1],
                body.isEmpty() ? "" : "application/json",
                body.replace('\'', '"'),
                headers.toArray(String[]::new));
    }

    private static Object without(String response, String... ignored) {
        Object json = response.isEmpty() ? "" : Json.decodeValue(response);
        if (json instanceof JsonObject fields) {
            fields.remove("dry_run");
            List.of(ignored).forEach(fields::remove);
        }
        return json;
    }
}
