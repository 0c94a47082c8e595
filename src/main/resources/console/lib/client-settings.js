// A user's credentials as a properties file for Java clients.

/** Escapes backslashes and non-ASCII characters for a properties file. */
const inProperties = (text) => text.replaceAll('\\', '\\\\').replace(/[^\x20-\x7e]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

const quoted = (text) => `"${text.replace(/[\\"]/g, '\\$&')}"`;

export const clientSettings = (user, password, protocol) => [
  `security.protocol=${protocol}`,
  'sasl.mechanism=SCRAM-SHA-512',
  `sasl.jaas.config=${inProperties(`org.apache.kafka.common.security.scram.ScramLoginModule required username=${quoted(user)} password=${quoted(password)};`)}`,
].join('\n');
