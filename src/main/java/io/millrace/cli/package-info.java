/** The command-line interface and command dispatch. Each top-level command has its own package. */
@NullMarked
package io.millrace.cli;

import org.jspecify.annotations.NullMarked;
