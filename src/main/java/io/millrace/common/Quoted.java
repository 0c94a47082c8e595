package io.millrace.common;

import org.jspecify.annotations.Nullable;

/** Words that somebody else wrote, a library or another node, inside a sentence of ours: it ends once, whether theirs ended or not. */
public final class Quoted {
    private Quoted() {}

    /** Without a full stop, for brackets and for sentences that go on. */
    public static String inside(@Nullable String said) {
        String words = words(said);
        return words.endsWith(".") && !words.endsWith("..") ? words.substring(0, words.length() - 1) : words;
    }

    /** With its end, as the last words of a sentence. */
    public static String ended(@Nullable String said) {
        String words = words(said);
        return words.endsWith(".") || words.endsWith("?") || words.endsWith("!") ? words : words + ".";
    }

    private static String words(@Nullable String said) {
        return said == null || said.isBlank() ? "no reason given" : said.strip();
    }
}
