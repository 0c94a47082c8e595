/**
 * The use cases that span topics, partitions and groups. Each exists once, with its validation, limits and
 * authorization. Services take and return typed values, and know neither HTTP nor the Kafka protocol: routes, handlers
 * and commands only translate.
 */
@NullMarked
package io.millrace.service;

import org.jspecify.annotations.NullMarked;
