/**
 * The consumer API of the Kafka REST proxies. It forwards each request to the group's coordinator, translates it for a
 * {@link io.millrace.service.hosted.HostedConsumer}, and writes the records as JSON.
 */
@NullMarked
package io.millrace.http.consumers;

import org.jspecify.annotations.NullMarked;
