/** The acceptance run of group health, with real clients in every state: {@code scripts/health-test}. */
package io.millrace.interop.health;
