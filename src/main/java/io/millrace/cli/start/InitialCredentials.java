package io.millrace.cli.start;

import io.millrace.common.Secret;
import java.nio.file.Path;

/**
 * The credentials of the initial user that a broker generated. Immutable.
 *
 * @param file a file with the credentials and all other settings that a client needs
 */
public record InitialCredentials(String user, Secret password, Path file) {
    /** Formats the credentials. The password is shown only on a terminal, never in captured output. */
    String text(boolean toPerson) {
        return toPerson
                ? "First start: created user " + user + " with password " + password.reveal() + "  (saved in " + file
                        + " for use with --command-config)"
                : "First start: created user " + user + ". The password is saved in " + file
                        + " (for use with --command-config)";
    }
}
