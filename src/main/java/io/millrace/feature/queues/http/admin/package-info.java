/**
 * Creates, lists and deletes queues. A queue has no state of its own: it is a share group, that group's configs, and its topic.
 * Every change can be repeated, so a request that fails halfway is completed by the next.
 */
@NullMarked
package io.millrace.feature.queues.http.admin;

import org.jspecify.annotations.NullMarked;
