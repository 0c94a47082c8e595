/**
 * A replica's role in a leader epoch, leader or follower, and how a follower applies its leader's fetch responses. May
 * use metadata, common, common.config, partition.flush, log.record, partition.replica, log and log.producer.
 */
@NullMarked
package io.millrace.partition.role;

import org.jspecify.annotations.NullMarked;
