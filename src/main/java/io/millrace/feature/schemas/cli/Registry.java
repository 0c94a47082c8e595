package io.millrace.feature.schemas.cli;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.client.NodeOptions;
import io.millrace.feature.schemas.http.SchemaJson.SchemaCompatibility;
import io.millrace.feature.schemas.http.SchemaJson.SchemaSubmission;
import io.vertx.core.json.JsonArray;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command's access to the schema registry, which any broker serves. Confined to its command. */
final class Registry {
    /** The subject does not exist or is not visible. */
    private static final int SUBJECT_NOT_FOUND = 40401;

    @Mixin
    private NodeOptions http = new NodeOptions();

    static String path(String subject) {
        return "/subjects/" + BrokerHttpClient.urlEncode(subject);
    }

    BrokerHttpClient client() {
        return http.httpClient();
    }

    /**
     * Returns the versions of a subject, optionally including soft-deleted ones. Empty if the subject does not exist.
     */
    List<Integer> versions(String subject, boolean withDeleted) throws InterruptedException {
        BrokerHttpClient.Response answer = client().send("GET", path(subject) + "/versions?deleted=" + withDeleted, "");
        return answer.errorCode() == SUBJECT_NOT_FOUND
                ? List.of()
                : ((JsonArray) client().requireSuccess(answer))
                        .stream().map(Integer.class::cast).toList();
    }

    /** Checks a schema against the versions that a registration would check. */
    SchemaCompatibility compatibility(SchemaFile schema, SchemaSubmission body) throws InterruptedException {
        return client().post(
                        "/compatibility" + path(schema.subject()) + "/versions" + schema.query() + "&verbose=true",
                        body,
                        SchemaCompatibility.class);
    }
}
