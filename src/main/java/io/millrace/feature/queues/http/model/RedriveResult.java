package io.millrace.feature.queues.http.model;

import java.util.List;

/** The result of redriving explicitly selected records. Immutable. */
public record RedriveResult(boolean dryRun, long redriven, List<String> failures) {}
