/** The {@code user} commands. */
@NullMarked
package io.millrace.cli.user;

import org.jspecify.annotations.NullMarked;
