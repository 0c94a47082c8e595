package io.millrace.cli.records;

import io.millrace.cli.terminal.Console;
import java.util.Optional;

/** Selects the records that {@code consume} prints. Confined to its command. */
public interface ConsumeFilter {

    /** Creates filters. */
    @FunctionalInterface
    interface Factory {

        /**
         * Compiles the expression. Without one, every record matches.
         *
         * @param commits whether skipped records are committed, so that the first failure must stop the command
         */
        ConsumeFilter create(Optional<String> expression, boolean commits);
    }

    boolean matches(ConsumedRecord record, Console console);

    /** Returns whether {@link #matches} would return false without a failure. Any thread can call it at any time before {@link #finish}. */
    boolean rejects(ConsumedRecord record);

    /** Warns about probable mistakes, and fails the command if matches may be missing. */
    void finish(Console console, boolean decoded);
}
