/**
 * What somebody sees of a topic who may look at its records but not read them: they come without the fields that the topic hides. Whoever
 * shows records asks {@link io.millrace.http.masking.RecordMask}, where the right to them is asked as well. May use cluster, common.text, filter,
 * http, http.decoding, record and security.access.
 */
@NullMarked
package io.millrace.http.masking;

import org.jspecify.annotations.NullMarked;
