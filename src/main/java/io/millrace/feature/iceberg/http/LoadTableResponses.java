package io.millrace.feature.iceberg.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.millrace.feature.iceberg.http.FileKeys.FileKey;
import io.millrace.feature.iceberg.runtime.Tables.LoadedTable;
import io.millrace.http.ApiReply;
import io.millrace.http.ApiRequest;
import io.millrace.http.BaseUri;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the Iceberg responses that describe a table and give access to its files. Stateless. */
final class LoadTableResponses {
    /** A placeholder session token, because Trino rejects credentials without one. */
    private static final String SESSION = "millrace";

    record IcebergTable(
            @JsonProperty("metadata-location") String metadataLocation,
            @JsonRawValue String metadata,
            Map<String, String> config) {}

    record IcebergCredentials(
            @JsonProperty("storage-credentials") List<Credential> storageCredentials) {
        record Credential(String prefix, Map<String, String> config) {}
    }

    private LoadTableResponses() {}

    /**
     * Returns the load-table response, which gives clients the S3 endpoint and an access key.
     *
     * @param renewal the path for refreshing the key, relative to the catalog URL
     */
    static ApiReply of(ApiRequest request, LoadedTable table, FileKey key, String renewal) {
        Map<String, String> config = new TreeMap<>(key(key));
        config.put("s3.endpoint", BaseUri.origin(request) + "/"); // ClickHouse needs the trailing slash.
        config.put("s3.path-style-access", "true");
        config.put("s3.region", "us-east-1");
        config.put("client.region", "us-east-1");
        config.put("client.refresh-credentials-endpoint", renewal);
        return ApiReply.ok(new IcebergTable(table.metadataLocation(), table.metadata(), config));
    }

    /** Returns the response for a client that refreshes an expiring key. */
    static ApiReply of(FileKey key, String location) {
        return ApiReply.ok(new IcebergCredentials(List.of(new IcebergCredentials.Credential(location, key(key)))));
    }

    private static Map<String, String> key(FileKey key) {
        return Map.of(
                "s3.access-key-id",
                key.keyId(),
                "s3.secret-access-key",
                key.secret(),
                "s3.session-token",
                SESSION,
                "s3.session-token-expires-at-ms",
                Long.toString(key.expiresAtMs()));
    }
}
