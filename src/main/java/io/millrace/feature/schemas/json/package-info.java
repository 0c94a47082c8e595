/**
 * JSON Schema support, for drafts 4 to 2020-12. A library validates documents, and this package checks compatibility.
 * Loaded with the first JSON schema. Pure. May use common, filter and feature.schemas.type.
 */
@NullMarked
package io.millrace.feature.schemas.json;

import org.jspecify.annotations.NullMarked;
