/** Mirroring and migration: replicates topics from another cluster with their offsets, and back after a cut-over. */
@NullMarked
package io.millrace.feature.mirror;

import org.jspecify.annotations.NullMarked;
