package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.jackson.JacksonCodec;
import org.junit.jupiter.api.Test;

class SmallJsonTest {
    /** Databind is on the class path for schemas; whoever starts a node should not pay for it. */
    @Test
    void vertxReadsJsonWithoutDatabind() {
        assertThat(Json.CODEC).isExactlyInstanceOf(JacksonCodec.class);
    }
}
