package io.millrace.feature.tiering.s3;

import io.vertx.core.http.HttpMethod;

/** The S3 operations that the client uses. */
enum Operation {
    PUT_OBJECT,
    CREATE_UPLOAD,
    UPLOAD_PART,
    COMPLETE_UPLOAD,
    GET_OBJECT,
    GET_RANGE,
    LIST,
    /** Deletes an object or aborts a multipart upload. */
    DELETE;

    static Operation of(StoreRequest request) {
        boolean ofUpload = request.query().containsKey("uploadId");
        if (request.method().equals(HttpMethod.PUT)) {
            return ofUpload ? UPLOAD_PART : PUT_OBJECT;
        }
        if (request.method().equals(HttpMethod.POST)) {
            return ofUpload ? COMPLETE_UPLOAD : CREATE_UPLOAD;
        }
        if (request.method().equals(HttpMethod.DELETE)) {
            return DELETE;
        }
        if (request.key().isEmpty()) {
            return LIST;
        }
        return request.headers().containsKey("range") ? GET_RANGE : GET_OBJECT;
    }
}
