/** Parsed values of topic configs: tables, schema validation and throttled replicas. Pure. */
@NullMarked
package io.millrace.common.config.topic;

import org.jspecify.annotations.NullMarked;
