/**
 * The interface between the core and its optional features. Each subpackage is one feature, which implements {@link
 * io.millrace.feature.Feature} and is listed in {@code server.Features}. The other types here pass core components to
 * the features.
 */
@NullMarked
package io.millrace.feature;

import org.jspecify.annotations.NullMarked;
