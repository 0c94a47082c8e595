package io.millrace.http.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.TokenScope;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallerHeadersTest {
    @ParameterizedTest
    @ValueSource(strings = {"ops", "a,b", "cn=ops,dc=example", "über uns\n%2C+", "/ops/eu", " "})
    void carryGroupsWithAnyName(String group) {
        Caller caller = new Caller("User:ann", "10.0.0.1", Set.of(group, "dev"));

        Map<String, String> headers = new HashMap<>();
        CallerHeaders.write(caller, headers);

        ApiRequest request = new ApiRequest(
                HttpMethod.GET, "/topics", Map.of(), Map.of(), headers, Buffer.buffer(), CallerPermissions.INTERNAL);
        assertEquals(caller, CallerHeaders.read(request));
    }

    @Test
    void aForwardedRequestKeepsTheScopeOfItsToken() {
        TokenScope scope = new TokenScope("id", List.of(Operation.READ), List.of("a", "b.*"), List.of("x,*+y"));
        Caller caller = new Caller("User:ann", "127.0.0.1", Set.of(Caller.UNKNOWN_GROUPS), Optional.of(scope));
        Map<String, String> headers = new HashMap<>();

        CallerHeaders.write(caller, headers);

        assertThat(CallerHeaders.read(new ApiRequest(
                        HttpMethod.GET, "/", Map.of(), Map.of(), headers, Buffer.buffer(), CallerPermissions.INTERNAL)))
                .isEqualTo(caller);
    }
}
