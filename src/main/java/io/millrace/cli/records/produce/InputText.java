package io.millrace.cli.records.produce;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.common.text.ByteScan;
import io.millrace.common.text.TranscodingInputStream;
import io.millrace.common.text.Utf8Transcoder;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that select how input lines are read: as text (the default) or as raw bytes. Confined to its command. */
final class InputText {
    @Option(
            names = "--encoding",
            paramLabel = "name",
            description = "Character encoding of the input, such as windows-1252. Default: detected from the byte order"
                    + " mark (BOM), or UTF-8.")
    private Optional<String> encoding = Optional.empty();

    @Option(names = "--raw", description = "Split the input at line feeds and leave all other bytes unchanged.")
    private boolean raw;

    private boolean warned;

    ByteLines lines(InputStream input, int maxLineBytes) {
        if (raw && encoding.isPresent()) {
            throw CommandFailure.usage("--encoding and --raw cannot be used together.");
        }
        InputStream source = raw
                ? input
                : new TranscodingInputStream(input, Utf8Transcoder.ofBytes(encoding.map(InputText::charset)));
        return new ByteLines(source, maxLineBytes, !raw);
    }

    boolean isRaw() {
        return raw;
    }

    /** Converts input that must be text to UTF-8. UTF-16 is detected even without a byte order mark. */
    InputStream text(InputStream input) {
        return new TranscodingInputStream(input, Utf8Transcoder.ofText(encoding.map(InputText::charset)));
    }

    private static Charset charset(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
            throw CommandFailure.usage(
                    "Unknown --encoding " + name + ". Common encodings are UTF-8, UTF-16 and windows-1252.");
        }
    }

    /** Warns once if a line is not valid text. The line is still produced, because a record may contain any bytes. */
    void warnIfNotText(byte[] line, ByteLines source, Console console) {
        if (raw || warned || source.isPlain()) {
            return;
        }
        if (!ByteScan.isUtf8(line, 0, line.length)) {
            warned = true;
            console.printErr("millrace: Line " + source.lineNumber()
                    + " is not valid UTF-8. Its bytes are produced unchanged. If the input is text, specify its"
                    + " --encoding, such as windows-1252. Use --raw to suppress this warning.");
        } else if (ByteScan.find(line, 0, line.length, '\r') < line.length) {
            warned = true;
            console.printErr("millrace: Line " + source.lineNumber()
                    + " contains a carriage return, which is kept in the record. If the input uses classic Mac line"
                    + " endings, convert them first with tr '\\r' '\\n'. Use --raw to suppress this warning.");
        }
    }
}
