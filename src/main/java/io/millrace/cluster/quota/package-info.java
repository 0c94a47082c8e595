/** The exchange of demand between brokers for cluster-wide quotas. May use metadata, common, cluster.rpc and security.quota. */
@NullMarked
package io.millrace.cluster.quota;

import org.jspecify.annotations.NullMarked;
