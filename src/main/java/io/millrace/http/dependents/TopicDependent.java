package io.millrace.http.dependents;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.millrace.http.json.Doc;

/** Something that depends on a topic. Immutable. */
public record TopicDependent(
        String topic,
        Kind kind,
        String name,
        @Doc("A sentence about how it depends on the topic") String description,

        @Doc("A sentence about what the deletion of the topic does to it")
        String effect) {
    /** What the dependent is. */
    public enum Kind {
        @JsonProperty("state")
        STATE,
        @JsonProperty("view")
        VIEW,
        @JsonProperty("group")
        GROUP,
        @JsonProperty("table")
        TABLE,
        @JsonProperty("schema")
        SCHEMA,
        @JsonProperty("schedule")
        SCHEDULE
    }

    public TopicDependent withEffect(String other) {
        return new TopicDependent(topic, kind, name, description, other);
    }

    /** Returns the line for a deletion plan. */
    public String planLine() {
        return description + " " + effect;
    }
}
