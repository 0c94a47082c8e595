/**
 * The admin HTTP API for operators and scripts: topics, configs, partitions and brokers. Lists support paging
 * and search, and every change supports {@code dry_run=true}.
 */
@NullMarked
package io.millrace.http.admin;

import org.jspecify.annotations.NullMarked;
