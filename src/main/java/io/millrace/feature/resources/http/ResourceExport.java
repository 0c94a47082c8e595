package io.millrace.feature.resources.http;

import java.util.List;

/** The resources of a cluster as a file, and what the file leaves out. Immutable. */
public record ResourceExport(String content, List<String> omissions) {}
