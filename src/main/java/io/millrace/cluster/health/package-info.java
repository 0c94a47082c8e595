/**
 * Finds the broker that delays the others: the reports that brokers exchange, the measurement of disks, and the rules for
 * unreachable and demoted brokers. It affects only availability, because both lead to ordinary ISR changes and clean elections.
 *
 * <p>Durations are counted in ticks, so a pause of this process is blamed neither on a disk nor on another broker.
 */
@NullMarked
package io.millrace.cluster.health;

import org.jspecify.annotations.NullMarked;
