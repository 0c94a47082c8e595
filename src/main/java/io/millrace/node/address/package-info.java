/**
 * Broker addressing: selection of the local cluster address, advertised endpoints and DNS caching. May use cluster,
 * cluster.hazelcast, common and config.
 */
@NullMarked
package io.millrace.node.address;

import org.jspecify.annotations.NullMarked;
