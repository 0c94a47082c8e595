/**
 * The production checklist, which {@code millrace cluster check} and the console show. It combines the alerts and
 * notices with checks that are too costly, or depend too much on intent, to run all the time.
 */
@NullMarked
package io.millrace.http.checklist;

import org.jspecify.annotations.NullMarked;
