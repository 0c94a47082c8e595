/** The {@code millrace restore} command. Features provide the sources that it restores from. */
@NullMarked
package io.millrace.cli.restore;

import org.jspecify.annotations.NullMarked;
