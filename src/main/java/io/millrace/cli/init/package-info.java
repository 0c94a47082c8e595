/** The {@code cluster init} command, which writes the configuration and the secrets of a new cluster. */
@NullMarked
package io.millrace.cli.init;

import org.jspecify.annotations.NullMarked;
