/** Broker addressing: selection of the local cluster address, advertised endpoints and DNS caching. */
@NullMarked
package io.millrace.server.address;

import org.jspecify.annotations.NullMarked;
