/**
 * A broker's schema registry: the local replica of its state, caches of texts and parsed schemas, registration on the
 * leader of {@code _schemas}, and lookup by ID for record readers. Every method may be called on any event loop; its
 * future completes on the caller's context.
 */
@NullMarked
package io.millrace.feature.schemas.service;

import org.jspecify.annotations.NullMarked;
