/** The HTTP route that shows the balancer's state, plan and history. */
@NullMarked
package io.millrace.feature.balancer.http;

import org.jspecify.annotations.NullMarked;
