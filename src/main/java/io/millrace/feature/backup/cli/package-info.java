/** The {@code millrace backup} command. */
@NullMarked
package io.millrace.feature.backup.cli;

import org.jspecify.annotations.NullMarked;
