/** The {@code profile} command, which manages named connection settings. */
@NullMarked
package io.millrace.cli.profile;

import org.jspecify.annotations.NullMarked;
