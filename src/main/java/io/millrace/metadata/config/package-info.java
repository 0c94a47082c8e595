/**
 * The configs that are in force for an image, and the retention that a restore suspends. Pure. May use common, metadata
 * and metadata.internaltopic.
 */
@NullMarked
package io.millrace.metadata.config;

import org.jspecify.annotations.NullMarked;
