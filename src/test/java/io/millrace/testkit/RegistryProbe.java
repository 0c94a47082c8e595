package io.millrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.HttpProbe.Answer;
import io.vertx.core.json.JsonObject;

/** A client of a schema registry that speaks as Confluent's do. Owned by one test thread. */
public final class RegistryProbe {
    private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private final HttpProbe http;

    public RegistryProbe(HttpProbe http) {
        this.http = http;
    }

    /** Sends a request with a body, or without one when it is empty. */
    public Answer send(String method, String path, String body) {
        return http.send(method, path, body.isEmpty() ? "" : MEDIA_TYPE, body, "Accept", MEDIA_TYPE);
    }

    public Answer get(String path) {
        return send("GET", path, "");
    }

    /** A schema of a record with fields that are named and typed in turn. */
    public static String record(String... fields) {
        StringBuilder json = new StringBuilder("{\"type\":\"record\",\"name\":\"Order\",\"fields\":[");
        for (int index = 0; index < fields.length; index += 2) {
            json.append(index == 0 ? "" : ",")
                    .append("{\"name\":\"")
                    .append(fields[index])
                    .append("\",\"type\":")
                    .append(fields[index + 1])
                    .append('}');
        }
        return json.append("]}").toString();
    }

    public static String body(String schema) {
        return new JsonObject().put("schema", schema).encode();
    }

    public Answer tryRegister(String subject, String schema) {
        return send("POST", "/subjects/" + subject + "/versions", body(schema));
    }

    /** Registers a schema in Avro that nothing may be against. */
    public int register(String subject, String schema) {
        Answer answer = tryRegister(subject, schema);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getInteger("id");
    }

    /** What the registry says no with. */
    public static int code(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isGreaterThanOrEqualTo(400);
        assertThat(answer.mediaType()).isEqualTo(MEDIA_TYPE);
        assertThat(answer.json().getString("message")).isNotBlank();
        return answer.json().getInteger("error_code");
    }
}
