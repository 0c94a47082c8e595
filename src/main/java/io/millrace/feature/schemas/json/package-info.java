/**
 * JSON Schema support, for drafts 4 to 2020-12. A library validates documents, and this package checks compatibility.
 * Loaded with the first JSON schema. May use feature.schemas.type and common.
 */
@NullMarked
package io.millrace.feature.schemas.json;

import org.jspecify.annotations.NullMarked;
