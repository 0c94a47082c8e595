/**
 * The command line: finds the named command and runs it. Each core command has its own subpackage, and features add
 * theirs to the {@link io.millrace.cli.CommandTable}.
 */
@NullMarked
package io.millrace.cli;

import org.jspecify.annotations.NullMarked;
