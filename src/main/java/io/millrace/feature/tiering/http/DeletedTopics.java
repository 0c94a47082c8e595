package io.millrace.feature.tiering.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The deleted topics that can be restored. Immutable. */
public record DeletedTopics(List<Topic> topics) {
    public record Topic(
            String name,
            String id,
            int partitions,
            long records,
            List<RemoteOffsets> offsets,

            @Doc("The time until which the topic can be restored") @JsonInclude(NON_NULL) @Nullable
            String until) {}
}
