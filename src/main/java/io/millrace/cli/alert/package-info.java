/** The {@code alert} commands, which use the HTTP API. */
@NullMarked
package io.millrace.cli.alert;

import org.jspecify.annotations.NullMarked;
