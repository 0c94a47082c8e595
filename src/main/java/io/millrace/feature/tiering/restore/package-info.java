/**
 * Disaster recovery for a cluster that has lost its disks. Reads the brokers' data from remote storage and rebuilds log
 * directories that look like those of a stopped broker.
 */
@NullMarked
package io.millrace.feature.tiering.restore;

import org.jspecify.annotations.NullMarked;
