package io.millrace.feature.iceberg.http;

import io.millrace.feature.iceberg.http.FileKeys.FileKey;
import io.millrace.feature.iceberg.runtime.Tables.LoadedTable;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BaseUri;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Builds the Iceberg responses that describe a table and give access to its files. Stateless. */
final class LoadTableResponses {
    /** A placeholder session token, because Trino rejects credentials without one. */
    private static final String SESSION = "millrace";

    private LoadTableResponses() {}

    /**
     * Returns the load-table response, which gives clients the S3 endpoint and an access key.
     *
     * @param renewal the path for refreshing the key, relative to the catalog URL
     */
    static ApiReply of(ApiRequest request, LoadedTable table, FileKey key, String renewal) {
        JsonObject config = key(key).put(
                        "s3.endpoint",
                        BaseUri.origin(request) + "/") // ClickHouse finds no files without the trailing slash.
                .put("s3.path-style-access", "true")
                .put("s3.region", "us-east-1")
                .put("client.region", "us-east-1")
                .put("client.refresh-credentials-endpoint", renewal);
        Buffer body = Buffer.buffer("{\"metadata-location\":")
                .appendString(Json.encode(table.metadataLocation()))
                .appendString(",\"metadata\":")
                .appendString(table.metadata())
                .appendString(",\"config\":")
                .appendBuffer(config.toBuffer())
                .appendString("}");
        return ApiReply.of(200, ApiReply.JSON, body);
    }

    /** Returns the response for a client that refreshes an expiring key. */
    static ApiReply of(FileKey key, String location) {
        return ApiReply.json(new JsonObject()
                .put(
                        "storage-credentials",
                        new JsonArray()
                                .add(new JsonObject().put("prefix", location).put("config", key(key)))));
    }

    private static JsonObject key(FileKey key) {
        return new JsonObject()
                .put("s3.access-key-id", key.keyId())
                .put("s3.secret-access-key", key.secret())
                .put("s3.session-token", SESSION)
                .put("s3.session-token-expires-at-ms", Long.toString(key.expiresAtMs()));
    }
}
