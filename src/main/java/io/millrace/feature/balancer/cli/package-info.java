/** The {@code millrace balance} command. */
@NullMarked
package io.millrace.feature.balancer.cli;

import org.jspecify.annotations.NullMarked;
