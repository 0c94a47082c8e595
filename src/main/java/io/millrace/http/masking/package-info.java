/**
 * Field masking for principals who may view a topic's records but not read them in full. Code that displays records
 * must go through {@link io.millrace.http.masking.RecordMask}, which also checks the permission.
 */
@NullMarked
package io.millrace.http.masking;

import org.jspecify.annotations.NullMarked;
