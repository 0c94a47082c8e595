/** Combines a broker's config sources in one order for every entry point, and derives Millrace's configs from Kafka's. */
@NullMarked
package io.millrace.server.config;

import org.jspecify.annotations.NullMarked;
