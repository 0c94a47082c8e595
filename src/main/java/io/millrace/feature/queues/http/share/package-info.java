/**
 * The routes of share consumers and share groups, and their JSON.
 */
@NullMarked
package io.millrace.feature.queues.http.share;

import org.jspecify.annotations.NullMarked;
