/** The {@code start} and {@code dev-cluster} commands, which run brokers until they are stopped. */
@NullMarked
package io.millrace.cli.start;

import org.jspecify.annotations.NullMarked;
