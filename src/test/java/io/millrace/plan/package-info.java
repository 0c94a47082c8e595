/** Compares the plan of every destructive route with what the route then does. */
@NullMarked
package io.millrace.plan;

import org.jspecify.annotations.NullMarked;
