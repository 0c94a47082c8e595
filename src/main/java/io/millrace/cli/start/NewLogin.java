package io.millrace.cli.start;

import io.millrace.common.Secret;
import java.nio.file.Path;

/**
 * The login of a user that a node has made for itself. Immutable.
 *
 * @param file has it too, with all else that a client needs
 */
public record NewLogin(String user, Secret password, Path file) {
    /** In words; the password is for a person at a terminal only, and not for what collects the output. */
    String text(boolean toPerson) {
        return toPerson
                ? "First start: created user " + user + " with password " + password.reveal() + "  (saved in " + file
                        + " for use with --command-config)"
                : "First start: created user " + user + ". The password is saved in " + file
                        + " (for use with --command-config)";
    }
}
