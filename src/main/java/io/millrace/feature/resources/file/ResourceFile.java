package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import java.io.IOException;
import java.util.Map;

/**
 * A resource file with everything that it refers to, as a command sends it to a broker. The broker never opens a file
 * or reads a variable that a request names. Immutable by convention.
 *
 * @param name the file's name in messages
 * @param secrets by reference, such as {@code env:NAME}
 * @param schemaFiles the texts by path
 */
public record ResourceFile(String name, String text, Map<String, Secret> secrets, Map<String, String> schemaFiles)
        implements Inputs {

    /**
     * Returns what the file declares.
     *
     * @throws InvalidFileException if the file is invalid
     */
    public Declaration parse() {
        return DeclarationReader.read(text, this);
    }

    @Override
    public Secret secret(String reference) throws IOException {
        return attached(secrets, "credentials", reference);
    }

    @Override
    public String schemaFile(String path) throws IOException {
        return attached(schemaFiles, "schema_files", path);
    }

    private static <T> T attached(Map<String, T> values, String field, String key) throws IOException {
        T value = values.get(key);
        if (value == null) {
            throw new IOException("The request has no '" + key + "' in its field '" + field + "'.");
        }
        return value;
    }
}
