package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.security.plugin.SaslPlugins;
import java.nio.file.Path;
import java.util.Optional;

/** The SASL plugins of this process's commands, which are loaded on first use. Thread-safe. */
final class ClientPlugins {
    /** Also the variable for the broker's {@code sasl.plugin.dir}. */
    private static final String VARIABLE = "MILLRACE_SASL_PLUGIN_DIR";

    static final SaslPlugins LOADED = SaslPlugins.load(
            Optional.ofNullable(System.getenv(VARIABLE))
                    .map(String::strip)
                    .filter(text -> !text.isEmpty())
                    .map(Path::of),
            VARIABLE);

    private ClientPlugins() {}

    /** Makes the plugins available for the rest of the command, because a consumer authenticates on its caller's thread. */
    static void attachToThread() {
        LOADED.error().ifPresent(error -> {
            throw CommandFailure.failed(error);
        });
        LOADED.attachToThread();
    }
}
