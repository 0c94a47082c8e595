/** Searching, exporting and copying the records of a topic over HTTP, and looking up a single record. */
@NullMarked
package io.millrace.feature.search;

import org.jspecify.annotations.NullMarked;
