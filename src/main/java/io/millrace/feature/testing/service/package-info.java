/** Returns a cluster to its initial state while its clients stay connected. */
@NullMarked
package io.millrace.feature.testing.service;

import org.jspecify.annotations.NullMarked;
