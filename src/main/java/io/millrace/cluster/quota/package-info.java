/** The exchange of demand between brokers for cluster-wide quotas. */
@NullMarked
package io.millrace.cluster.quota;

import org.jspecify.annotations.NullMarked;
