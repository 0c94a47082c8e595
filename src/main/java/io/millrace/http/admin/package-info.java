/**
 * The admin HTTP API for operators and scripts: topics, configs, partitions, brokers and groups. Lists support paging
 * and search, and every change supports {@code dry_run=true}. May depend on the other {@code http} packages but the
 * server and the streams, on service, service.figures, metrics, cluster, coordinator, config, values of storage,
 * security.access, and common.
 */
@NullMarked
package io.millrace.http.admin;

import org.jspecify.annotations.NullMarked;
