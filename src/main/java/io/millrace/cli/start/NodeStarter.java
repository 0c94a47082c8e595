package io.millrace.cli.start;

/**
 * Starts a broker for the {@code start} command. The composition root provides it, so the CLI does not depend on the
 * broker.
 */
@FunctionalInterface
public interface NodeStarter {
    /**
     * Starts a broker and returns when it is ready for clients.
     *
     * @throws CommandFailure with a user-facing message, for example for an unknown key, a port in use or an unusable
     *     directory
     */
    RunningNode start(StartRequest request);
}
