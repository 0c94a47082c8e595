package io.millrace.http;

import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the charset that a request declares for its body. Stateless. */
public final class BodyCharset {
    private static final Pattern PARAMETER =
            Pattern.compile(";\\s*charset\\s*=\\s*\"?([^;\"\\s]+)", Pattern.CASE_INSENSITIVE);

    private BodyCharset() {}

    /** Returns the charset of a {@code Content-Type} header, or empty if it declares none. */
    public static Optional<Charset> of(@Nullable String contentType) {
        Matcher found = PARAMETER.matcher(contentType == null ? "" : contentType);
        if (!found.find()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Charset.forName(found.group(1)));
        } catch (IllegalCharsetNameException | UnsupportedCharsetException unknown) {
            throw new RequestRejectedException(
                    ProblemCode.UNSUPPORTED_MEDIA_TYPE,
                    "Unsupported charset '" + found.group(1) + "' in the Content-Type header. Send the body in UTF-8.");
        }
    }
}
