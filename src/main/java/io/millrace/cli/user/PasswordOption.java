package io.millrace.cli.user;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.http.user.PasswordJson.PasswordPlan;
import io.millrace.security.login.PasswordGenerator;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The source of a new password: generated unless the user supplies one. Confined to its command. */
final class PasswordOption {
    @Option(
            names = "--password-stdin",
            description =
                    "Read the password from standard input. By default, a password is generated and printed once.")
    private boolean given;

    @Mixin
    private JsonOption json = new JsonOption();

    /** The password is null unless it was generated. */
    private record Account(String name, @Nullable String password) {}

    /** Returns the first line of standard input or a generated password. */
    String password(Console console) throws IOException {
        if (!given) {
            return PasswordGenerator.generate().reveal();
        }
        return console.readPassword()
                .orElseThrow(() -> CommandFailure.usage("No password was provided on standard input."));
    }

    /** Prints the plan of a change that has not been made. */
    void showPlan(Console console, PasswordPlan plan) {
        json.print(console, plan, planned -> PasswordClientText.plan(planned).forEach(console::println));
    }

    /** Like {@link #show(Console, String, String)}, with the plan that was carried out in the JSON. */
    void show(Console console, PasswordPlan done, String password) {
        json.print(console, done.withPassword(given ? null : password), text -> show(console, done.name(), password));
    }

    /** Prints a generated password on its own line, for scripts. It cannot be retrieved later. */
    void show(Console console, String user, String password) {
        if (json.enabled()) {
            console.printJson(new Account(user, given ? null : password));
        } else if (!given) {
            console.printErr("Password for " + user + " (it will not be shown again):");
            console.printlnAndFlush(password);
        }
    }
}
