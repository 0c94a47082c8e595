/**
 * Broker addressing: selection of the local cluster address, advertised endpoints and DNS caching. May use metadata,
 * cluster.hazelcast, common and common.config.
 */
@NullMarked
package io.millrace.server.address;

import org.jspecify.annotations.NullMarked;
