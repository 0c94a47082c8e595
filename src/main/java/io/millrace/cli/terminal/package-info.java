/** Command input and output: text, tables, prompts, exit codes and error messages. May use common. */
@NullMarked
package io.millrace.cli.terminal;

import org.jspecify.annotations.NullMarked;
