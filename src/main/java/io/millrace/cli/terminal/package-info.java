/** Command input and output: text, tables, prompts, exit codes and error messages. May use common and http.json. */
@NullMarked
package io.millrace.cli.terminal;

import org.jspecify.annotations.NullMarked;
