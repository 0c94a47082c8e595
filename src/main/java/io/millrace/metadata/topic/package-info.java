/**
 * The rules for topics: valid names, the links to DLQs and schedule targets, the topics that a caller must not learn
 * of, and the warnings about changes. Pure. May use common, metadata, metadata.config, metadata.internaltopic,
 * metadata.mirror and security.access.
 */
@NullMarked
package io.millrace.metadata.topic;

import org.jspecify.annotations.NullMarked;
