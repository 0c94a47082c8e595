/** Runs the planner on the active controller, commits its moves, and follows them to their end. */
@NullMarked
package io.millrace.feature.balancer.runtime;

import org.jspecify.annotations.NullMarked;
