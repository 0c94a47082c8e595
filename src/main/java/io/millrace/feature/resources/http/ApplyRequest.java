package io.millrace.feature.resources.http;

import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A resource file and the local values that it refers to. Immutable. */
public record ApplyRequest(
        @Doc("The file, in YAML") String content,
        @Doc("The file's name in error messages") @Nullable String name,
        @Doc("Passwords, by their references in the file") Map<String, @Nullable String> credentials,
        @Doc("Schemas, by their paths in the file") Map<String, @Nullable String> schemaFiles,

        @Doc("Whether to delete what the sections of the file do not list")
        boolean prune,

        @Doc("IDs of the destructive changes that may be applied")
        List<String> confirmed) {
    public ApplyRequest confirming(List<String> changeIds) {
        return new ApplyRequest(content, name, credentials, schemaFiles, prune, changeIds);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "ApplyRequest[" + name + "]";
    }
}
