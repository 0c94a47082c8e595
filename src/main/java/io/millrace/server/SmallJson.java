package io.millrace.server;

import io.vertx.core.json.jackson.JacksonCodec;
import io.vertx.core.spi.JsonFactory;
import io.vertx.core.spi.json.JsonCodec;

/**
 * Makes Vert.x read and write JSON without Jackson databind. Databind is on the class path for schema support, so
 * Vert.x would otherwise use it and load several hundred classes at each startup. Discovered through {@code
 * META-INF/services}.
 */
public final class SmallJson implements JsonFactory {
    private static final JsonCodec CODEC = new JacksonCodec();

    @Override
    public JsonCodec codec() {
        return CODEC;
    }
}
