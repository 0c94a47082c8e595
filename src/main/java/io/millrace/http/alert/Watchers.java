package io.millrace.http.alert;

/**
 * The broker processes that would report an alert if its condition held. Immutable.
 *
 * @param id changes when one of them restarts, or when the partitions that the alert depends on get another leader
 * @param canMove whether the alert follows a leadership from one broker to another
 * @param detectionMs how long new watchers may need to find the condition
 */
record Watchers(String id, boolean canMove, long detectionMs) {}
