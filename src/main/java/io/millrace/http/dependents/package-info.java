/** Finds what depends on a topic, for the plans that delete it or its records. */
@NullMarked
package io.millrace.http.dependents;

import org.jspecify.annotations.NullMarked;
