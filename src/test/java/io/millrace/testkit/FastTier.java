package io.millrace.testkit;

import java.util.Map;

/**
 * Keeps the tests without a tag portable. While {@code bin/test} runs them, a test that uses root privileges, a browser or a program
 * other than the JDK's fails, even on a machine that has them.
 */
final class FastTier {
    private static final boolean RUNNING = Boolean.getBoolean("millrace.test.fast");
    private static final Map<String, String> TAG_BY_PROGRAM = Map.ofEntries(
            Map.entry("ip", "root"),
            Map.entry("mount", "root"),
            Map.entry("unshare", "root"),
            Map.entry("chromedriver", "browser"),
            Map.entry("curl", "programs"),
            Map.entry("git", "programs"),
            Map.entry("kcat", "programs"),
            Map.entry("krb5kdc", "programs"),
            Map.entry("nginx", "programs"),
            Map.entry("node", "programs"),
            Map.entry("openssl", "programs"));

    private FastTier() {}

    /** Fails if the current test has no tag and {@code program} requires one. */
    static void checkMayRun(String program) {
        String tag = TAG_BY_PROGRAM.get(program);
        if (RUNNING && tag != null) {
            throw new AssertionError("A test without a tag runs " + program
                    + ", which not every machine can. Add @Tag(\"" + tag + "\") to the test.");
        }
    }
}
