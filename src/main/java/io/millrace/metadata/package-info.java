/**
 * The cluster metadata model: brokers, topics, partitions and configs as one immutable image, plus the ports to the
 * metadata store and to cluster membership. Performs no I/O. May use common, common.config, security.quota, security.access,
 * security.delegation and security.login.
 */
@NullMarked
package io.millrace.metadata;

import org.jspecify.annotations.NullMarked;
