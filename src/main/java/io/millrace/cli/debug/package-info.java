/** The {@code debug} command, which collects diagnostics from all brokers into one archive. */
@NullMarked
package io.millrace.cli.debug;

import org.jspecify.annotations.NullMarked;
