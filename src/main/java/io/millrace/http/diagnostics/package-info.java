/** What a broker contributes to a debug bundle: its log, configs, metrics and threads, without secrets or records. */
@NullMarked
package io.millrace.http.diagnostics;

import org.jspecify.annotations.NullMarked;
