package io.millrace.feature.tiering.s3;

import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;

/** An HTTP response from the object store, with any status. Effectively immutable. */
record StoreResponse(int status, MultiMap headers, Buffer body) {
    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns whether the end of the body can be distinguished from a closed connection. */
    boolean isFramed() {
        return headers.contains("content-length") || headers.contains("transfer-encoding");
    }

    String header(String name) {
        String value = headers.get(name);
        return value == null ? "" : value;
    }
}
