/** Delivers the due records of a partition in transactions. It reaches the cluster only through an interface. */
@NullMarked
package io.millrace.feature.schedules.delivery;

import org.jspecify.annotations.NullMarked;
