package io.millrace.store.s3;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;

/** What a store answered, whatever it was. Immutable by agreement. */
record StoreAnswer(int status, MultiMap headers, Buffer body) {
    boolean done() {
        return status / 100 == 2;
    }

    /** Whether its end can be told from that of its connection. */
    boolean isFramed() {
        return headers.contains("content-length") || headers.contains("transfer-encoding");
    }

    String header(String name) {
        String value = headers.get(name);
        return value == null ? "" : value;
    }
}
