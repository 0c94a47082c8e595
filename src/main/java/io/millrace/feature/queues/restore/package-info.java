/** Corrects share group state when a cluster is restored from a backup. */
@NullMarked
package io.millrace.feature.queues.restore;

import org.jspecify.annotations.NullMarked;
