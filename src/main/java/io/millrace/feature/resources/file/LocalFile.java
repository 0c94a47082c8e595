package io.millrace.feature.resources.file;

import io.millrace.common.Secret;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.UnreadableTextException;
import io.millrace.feature.resources.yaml.InvalidFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads a resource file and what it refers to on this machine. Confined to one call of {@link #read}. */
public final class LocalFile implements Inputs {
    /** As JSON, a file of this size normally stays below the default of {@code http.max.body.bytes}. */
    public static final int MAX_BYTES = 6 << 20;

    private static final String ENV = "env:";
    private static final String FILE = "file:";

    private final Path directory;
    private final Map<String, String> environment;
    private final Map<String, Secret> secrets = new HashMap<>();
    private final Map<String, String> schemaFiles = new HashMap<>();

    /** A valid file and what it declares. Immutable. */
    public record Loaded(ResourceFile file, Declaration declaration) {}

    private LocalFile(Path directory, Map<String, String> environment) {
        this.directory = directory;
        this.environment = environment;
    }

    /**
     * Reads a file. The paths in it are relative to its directory.
     *
     * @throws InvalidFileException if it is invalid or anything cannot be read
     */
    public static Loaded read(Path file, Map<String, String> environment) {
        try (InputStream in = open(file)) {
            return read(file.toString(), in, file.resolveSibling(""), environment);
        } catch (IOException unreadable) {
            throw new InvalidFileException(0, "Cannot read the file: " + reason(unreadable));
        }
    }

    /** Like {@link #read(Path, Map)}, for a stream. */
    public static Loaded read(String name, InputStream in, Path directory, Map<String, String> environment)
            throws IOException {
        String text = decode(in);
        LocalFile inputs = new LocalFile(directory, environment);
        Declaration declaration = DeclarationReader.read(text, inputs);
        return new Loaded(new ResourceFile(name, text, inputs.secrets, inputs.schemaFiles), declaration);
    }

    @Override
    public Secret secret(String reference) throws IOException {
        String text = reference.startsWith(ENV)
                ? variable(reference.substring(ENV.length()))
                : text(reference.substring(FILE.length()));
        int end = text.length();
        while (end > 0 && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
            end--; // Editors and echo end the line.
        }
        Secret secret = Secret.of(text.substring(0, end));
        secrets.put(reference, secret);
        return secret;
    }

    private String variable(String name) throws IOException {
        String value = environment.get(name);
        if (value == null) {
            throw new IOException("The environment variable " + name + " is not set.");
        }
        return value;
    }

    @Override
    public String schemaFile(String path) throws IOException {
        String text = schemaFiles.containsKey(path) ? schemaFiles.get(path) : text(path);
        schemaFiles.put(path, text);
        return text;
    }

    private String text(String path) throws IOException {
        try (InputStream in = open(directory.resolve(path))) {
            return decode(in);
        } catch (InvalidPathException invalid) {
            throw new IOException("'" + path + "' is not a valid path.", invalid);
        } catch (InvalidFileException undecodable) {
            throw new IOException("Cannot read " + undecodable.messages(path).get(0), undecodable);
        } catch (IOException unreadable) {
            throw new IOException("Cannot read " + path + ": " + reason(unreadable), unreadable);
        }
    }

    private static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a directory");
        }
        return Files.newInputStream(file);
    }

    private static String reason(IOException failure) {
        return EmbeddedMessage.asSentence(FileErrorMessages.describe(failure));
    }

    private static String decode(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new InvalidFileException(0, "The file is larger than " + (MAX_BYTES >> 20) + " MB. Split it.");
        }
        try {
            return TextFile.decode(bytes, "the file");
        } catch (UnreadableTextException unreadable) {
            throw new InvalidFileException(0, reason(unreadable));
        }
    }
}
