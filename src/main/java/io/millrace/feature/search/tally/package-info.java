/** Record statistics in bounded memory: counts, sizes and distinct keys. Collected on workers. */
@NullMarked
package io.millrace.feature.search.tally;

import org.jspecify.annotations.NullMarked;
