/**
 * Views: read-only topics that filter and mask the records of another topic while they are fetched. The core stores
 * their definitions and resolves their partitions and offsets. This package reads their records.
 */
@NullMarked
package io.millrace.feature.views;

import org.jspecify.annotations.NullMarked;
