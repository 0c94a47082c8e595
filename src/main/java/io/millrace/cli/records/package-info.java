/**
 * The formats, filters and serializers that the broker and its features supply to {@code produce} and {@code consume}.
 * Each command about records has a subpackage.
 */
@NullMarked
package io.millrace.cli.records;

import org.jspecify.annotations.NullMarked;
