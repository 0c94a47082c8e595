/**
 * The balancer's decisions. {@code BalancePlanner} takes a {@link io.millrace.metadata.balance.BalanceInput} every few
 * seconds and returns a {@link io.millrace.metadata.balance.BalancePlan}: the next few leader and replica moves, each
 * with its reason, and what has to wait. Pure. May use common, metadata and metadata.controller.placement.
 */
@NullMarked
package io.millrace.metadata.balance;

import org.jspecify.annotations.NullMarked;
