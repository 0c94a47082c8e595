/** Declared resources: topics, configs, users, ACLs, quotas and schemas from one YAML file. */
@NullMarked
package io.millrace.feature.resources;

import org.jspecify.annotations.NullMarked;
