/** The {@code group} commands. */
@NullMarked
package io.millrace.cli.group;

import org.jspecify.annotations.NullMarked;
