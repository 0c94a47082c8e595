/** Runs random lives of queues against whole brokers, and checks one rule for each job. See docs/inside/job-model.md. */
@NullMarked
package io.millrace.feature.queues.model;

import org.jspecify.annotations.NullMarked;
