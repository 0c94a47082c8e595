/** The routes that create, list and delete queues, and their calls to other brokers. */
@NullMarked
package io.millrace.feature.queues.http.admin;

import org.jspecify.annotations.NullMarked;
