/**
 * The cluster metadata model: brokers, topics, partitions and configs as one immutable image, and the
 * changes to it. Performs no I/O. Pure. May use common, security.access,
 * security.delegation, security.login and security.quota.
 */
@NullMarked
package io.millrace.metadata;

import org.jspecify.annotations.NullMarked;
