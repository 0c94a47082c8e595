/** The {@code schema} commands, which use the broker's HTTP API. */
@NullMarked
package io.millrace.feature.schemas.cli;

import org.jspecify.annotations.NullMarked;
