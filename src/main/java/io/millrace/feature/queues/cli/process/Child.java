package io.millrace.feature.queues.cli.process;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** A process that the worker has started, and the pipes to it. */
record Child(int pid, OutputStream input, InputStream output, InputStream errors, CompletableFuture<ExitStatus> exit) {}
