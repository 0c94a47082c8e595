/** The {@code apply} and {@code export} commands. */
@NullMarked
package io.millrace.feature.resources.cli;

import org.jspecify.annotations.NullMarked;
