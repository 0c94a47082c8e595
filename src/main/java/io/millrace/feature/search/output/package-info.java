/**
 * Output formats for search matches: JSON for display, JSON Lines and CSV for export, and raw bytes. Called on workers.
 */
@NullMarked
package io.millrace.feature.search.output;

import org.jspecify.annotations.NullMarked;
