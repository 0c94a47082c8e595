package io.millrace.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.millrace.testkit.StubRoutes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StrimziValidationTest {
    record Part(@Nullable Long part) {}

    record Thing(String name, @Nullable Long count, boolean on, List<Part> parts) {}

    private static final Route ROUTE = new StubRoutes()
            .with(routes -> routes.post("/things", RequiredPermissions.NONE, "Stub")
                    .handle(Thing.class, Void.class, (request, thing) -> Future.succeededFuture()))
            .build()
            .routes()
            .get(0);

    private static List<String> complaints(String body, Map<String, String> query) {
        ApiRequest request = new ApiRequest(
                HttpMethod.POST, "/things", Map.of(), query, Map.of(), Buffer.buffer(body), CallerPermissions.INTERNAL);
        RequestRejectedException refused =
                catchThrowableOfType(RequestRejectedException.class, () -> StrimziValidation.check(ROUTE, request));
        return refused == null ? List.of() : refused.problem().strimziMessages();
    }

    @Test
    void letsABodyThroughThatIsAsDescribed() {
        assertThat(complaints("{\"name\":\"a\",\"count\":1,\"on\":true,\"parts\":[{\"part\":0}]}", Map.of()))
                .isEmpty();
        assertThat(complaints("{\"name\":\"a\",\"count\":null}", Map.of("async", "true")))
                .as("null is not given")
                .isEmpty();
    }

    @Test
    void saysWhatDoesNotFit() {
        assertThat(complaints("{\"count\":\"1\",\"more\":1}", Map.of()))
                .containsExactly(
                        "Instance does not have required property \"name\"",
                        "Instance type string is invalid. Expected integer",
                        "Property \"count\" does not match schema",
                        "Property \"more\" does not match additional properties schema");
        assertThat(complaints("{\"name\":\"a\",\"parts\":[{\"part\":true}]}", Map.of()))
                .contains("Instance type boolean is invalid. Expected integer", "Items did not match schema");
        assertThat(complaints("{\"name\":\"a\"}", Map.of("async", "maybe")))
                .containsExactly("Instance type string is invalid. Expected boolean");
    }
}
