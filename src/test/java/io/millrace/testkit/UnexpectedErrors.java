package io.millrace.testkit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ERROR lines that match none of the expected patterns, one of each kind. Java's warning about a use of {@code sun.misc.Unsafe} in
 * the fat jar counts as an error. Thread-safe because every access holds the monitor.
 */
public final class UnexpectedErrors {
    private static final Pattern TEXT = Pattern.compile("\\d\\d:\\d\\d:\\d\\d\\.\\d{3} ERROR (\\S+: .*)");
    private static final Pattern JSON = Pattern.compile("^\\{.*\"level\":\"ERROR\".*");
    private static final int MAX_KINDS = 20;
    private static final int MAX_FOLLOWING_LINES = 12;

    private final List<Pattern> expected;
    private final Map<String, String> firstOfKind = new LinkedHashMap<>();

    /** The output after the first error, which includes its stack trace. */
    private final List<String> followingLines = new ArrayList<>();

    public UnexpectedErrors(String... expected) {
        this.expected = Arrays.stream(expected).map(Pattern::compile).toList();
    }

    /** Takes any line of a broker's output, in either log format. */
    public synchronized void onOutput(String line) {
        if (!firstOfKind.isEmpty() && followingLines.size() < MAX_FOLLOWING_LINES && !line.contains("ERROR")) {
            followingLines.add(line);
        }
        if (line.contains("WARNING: sun.misc.Unsafe::") && line.contains(FatJarNode.JAR.toString())) {
            onError(line);
        }
        if (!line.contains("ERROR")) {
            return;
        }
        Matcher text = TEXT.matcher(line);
        if (JSON.matcher(line).matches()) {
            onError(line);
        } else if (text.find()) {
            onError(text.group(1));
        }
    }

    synchronized void onError(String error) {
        if (firstOfKind.size() < MAX_KINDS
                && expected.stream().noneMatch(pattern -> pattern.matcher(error).find())) {
            firstOfKind.putIfAbsent(error.replaceAll("\\d+", ""), error);
        }
    }

    /** Reports the errors since the previous call. */
    public synchronized void failIfAny() {
        if (!firstOfKind.isEmpty()) {
            String errors = String.join("\nERROR ", firstOfKind.values()) + "\n" + String.join("\n", followingLines);
            firstOfKind.clear();
            followingLines.clear();
            throw new AssertionError(
                    "A broker logged an unexpected error. If an operator would have to act on it, declare"
                            + " it with @ExpectedErrors. Otherwise correct the broker.\nERROR " + errors);
        }
    }
}
