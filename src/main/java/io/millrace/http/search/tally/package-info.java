/** Record statistics in bounded memory: counts, sizes and distinct keys. Collected on workers. May use filter. */
@NullMarked
package io.millrace.http.search.tally;

import org.jspecify.annotations.NullMarked;
