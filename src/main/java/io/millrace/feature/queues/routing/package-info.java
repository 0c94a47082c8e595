/**
 * Routes the fetches and acknowledgements that have no share session to the partition leaders.
 */
@NullMarked
package io.millrace.feature.queues.routing;

import org.jspecify.annotations.NullMarked;
