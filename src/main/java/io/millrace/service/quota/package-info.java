/** The exchange of demand between brokers for cluster-wide quotas. May use cluster, common, peer and quota. */
@NullMarked
package io.millrace.service.quota;

import org.jspecify.annotations.NullMarked;
