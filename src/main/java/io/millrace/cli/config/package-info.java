/** The commands that check, show and change broker, topic and group configs. */
@NullMarked
package io.millrace.cli.config;

import org.jspecify.annotations.NullMarked;
