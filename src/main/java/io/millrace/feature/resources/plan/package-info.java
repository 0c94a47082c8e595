/** Compares a resource file with the cluster, and lists the changes that would make them agree. */
@NullMarked
package io.millrace.feature.resources.plan;

import org.jspecify.annotations.NullMarked;
