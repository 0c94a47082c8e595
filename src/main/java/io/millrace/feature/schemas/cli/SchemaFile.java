package io.millrace.feature.schemas.cli;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.text.EmbeddedMessage;
import io.millrace.common.text.TextFile;
import io.millrace.common.text.UnreadableTextException;
import io.millrace.feature.schemas.http.SchemaJson.SchemaSubmission;
import io.millrace.feature.schemas.type.SchemaReference;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads a schema file into a registry request. Confined to its command. */
final class SchemaFile {
    private static final Pattern REFERENCE = Pattern.compile("(.+)=(.+):(\\d+)");
    private static final Map<String, String> TYPES =
            Map.of("avsc", "AVRO", "avro", "AVRO", "proto", "PROTOBUF", "json", "JSON");

    @Parameters(index = "0", paramLabel = "subject", description = "Name of the subject, such as orders-value.")
    private String subject = "";

    @Parameters(index = "1", paramLabel = "file", description = "Schema file, or - for standard input.")
    private String file = "";

    @Option(
            names = "--type",
            paramLabel = "type",
            description = "Schema type: avro, protobuf or json. Default: detected from the file extension (.avsc,"
                    + " .proto, .json), or avro.")
    private Optional<String> type = Optional.empty();

    @Option(
            names = "--reference",
            paramLabel = "name=subject:version",
            description = "Reference to another registered schema. Repeatable.")
    private List<String> references = List.of();

    @Option(
            names = "--normalize",
            description = "Normalize the schema, ignoring insignificant differences such as property order.")
    private boolean normalize;

    String subject() {
        return subject;
    }

    String query() {
        return "?normalize=" + normalize;
    }

    SchemaSubmission body(Console console) throws IOException {
        List<SchemaReference> referenced =
                references.stream().map(SchemaFile::reference).toList();
        return SchemaSubmission.of(text(console), type(), referenced);
    }

    private String type() {
        String extension = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return type.map(name -> name.toUpperCase(Locale.ROOT)).orElse(TYPES.getOrDefault(extension, "AVRO"));
    }

    private static SchemaReference reference(String written) {
        Matcher parts = REFERENCE.matcher(written);
        if (!parts.matches()) {
            throw CommandFailure.usage("Invalid --reference " + written
                    + ". Expected name=subject:version, such as shop.Address=address-value:1.");
        }
        return new SchemaReference(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3)));
    }

    private String text(Console console) throws IOException {
        boolean isInput = file.equals("-");
        try {
            String text = isInput
                    ? TextFile.decode(new BufferedInputStream(console.in()).readAllBytes(), "the file")
                    : TextFile.read(Path.of(file));
            if (text.isBlank()) {
                throw CommandFailure.usage(
                        isInput ? "Standard input is empty. Expected a schema." : file + " is empty.");
            }
            return text;
        } catch (NoSuchFileException missing) {
            throw CommandFailure.usage("File " + file + " does not exist.", missing);
        } catch (UnreadableTextException unreadable) {
            throw CommandFailure.usage(
                    "Cannot read " + (isInput ? "standard input" : file) + ": "
                            + EmbeddedMessage.asSentence(unreadable.getMessage()),
                    unreadable);
        }
    }
}
