/**
 * Consumers that the broker hosts for HTTP clients, with their limits and authorization. They are full group members. Each lives on its
 * group's coordinator, and all consumers of a broker are owned by the context of {@link io.millrace.service.hosted.ConsumerHub}.
 */
@NullMarked
package io.millrace.service.hosted;

import org.jspecify.annotations.NullMarked;
