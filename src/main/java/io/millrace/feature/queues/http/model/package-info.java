/** The requests and responses of the share group and DLQ routes, which the commands also use. */
@NullMarked
package io.millrace.feature.queues.http.model;

import org.jspecify.annotations.NullMarked;
