/** Handlers for configs, log directories and the cluster. */
@NullMarked
package io.millrace.kafka.api.admin;

import org.jspecify.annotations.NullMarked;
