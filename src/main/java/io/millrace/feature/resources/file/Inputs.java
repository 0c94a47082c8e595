package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import java.io.IOException;

/** The source of the secrets and schema files that a resource file refers to. */
public interface Inputs {

    /**
     * Returns a secret.
     *
     * @param reference {@code file:PATH} or {@code env:NAME}
     * @throws IOException with a sentence for the user
     */
    Secret secret(String reference) throws IOException;

    /**
     * Returns the text of a schema file.
     *
     * @throws IOException with a sentence for the user
     */
    String schemaFile(String path) throws IOException;
}
