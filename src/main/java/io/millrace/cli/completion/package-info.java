/** The {@code completion} command, which generates shell completion scripts from the command table. */
@NullMarked
package io.millrace.cli.completion;

import org.jspecify.annotations.NullMarked;
