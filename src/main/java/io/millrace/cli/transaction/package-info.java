/** The {@code transaction} commands. */
@NullMarked
package io.millrace.cli.transaction;

import org.jspecify.annotations.NullMarked;
