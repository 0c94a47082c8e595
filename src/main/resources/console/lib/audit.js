// Human-readable descriptions of audit log events, which use the OCSF schema.

/** Action descriptions, matched against the Kafka API name or the HTTP method and route. An optional preposition precedes the resource. */
const DEEDS = [
  [/configs$|AlterConfigs$/i, 'changed the configuration of'],
  [/quotas$/i, 'changed the quota of'],
  [/empty$|DeleteRecords/, 'deleted records from'],
  [/reassignments$/i, 'reassigned partitions', 'of'],
  [/elections$|ElectLeaders/, 'elected leaders', 'for'],
  [/reset$|OffsetCommit|AlterGroupOffsets/, 'set the committed offsets of'],
  [/partitions$/i, 'added partitions to'],
  [/^POST .*drain$/, 'started draining'],
  [/^DELETE .*drain$/, 'stopped draining'],
  [/^POST .*mutes$/, 'muted'],
  [/^DELETE .*mutes$/, 'unmuted'],
  [/alerts\/test$/, 'sent a test alert'],
  [/^PUT .*queues\//, 'created or changed'],
  [/queues\/.*redrive$/, 'redrove failed jobs of'],
  [/^POST .*redrive$/, 'started a redrive from'],
  [/^DELETE .*redrive$/, 'canceled the redrive from'],
  [/dead-letters$/, 'moved records to the DLQ of'],
  [/shares\/release$/, 'released the records of'],
  [/deleted-topics\/.*restore$/, 'restored'],
  [/deleted-topics\//, 'purged deleted'],
  [/^DELETE .*schedules\//, 'canceled scheduled records in'],
  [/^DELETE .*tables\//, 'dropped the table of'],
  [/tables\/.*retry$/, 'retried the table of'],
  [/^POST .*subjects\/.*versions$/, 'registered a schema for'],
  [/^DELETE .*subjects\//, 'deleted schemas of'],
  [/\/(config|mode)(\/\{subject\})?$/, 'changed the schema registry settings', 'of'],
  [/verify$/, 'verified'],
  [/promote$/, 'promoted topics of'],
  [/discard$/, 'discarded DLQ records in'],
  [/abort$/, 'aborted a transaction of'],
  [/send$/, 'forwarded records from'],
];
const ACTIVITIES = { Create: 'created', Read: 'read', Update: 'changed', Delete: 'deleted', Start: 'started', Stop: 'stopped' };
const ACCOUNTS = { Create: 'created user', Delete: 'deleted user', 'Password Change': 'changed the credentials of' };
const RIGHTS = { 'Assign Privileges': 'granted permissions to', 'Revoke Privileges': 'revoked permissions from' };
const WAYS = /^(PATCH|POST|PUT|DELETE|GET) /;

const who = (user) => (user ? (user.type === 'User' || !user.type ? user.name : `${user.type.toLowerCase()} ${user.name}`) : '');

/** "user=ann, client-id=(default)" as "ann with default client ID". */
const quotaOwner = (name) => name.split(', ').map((part) => part.split('=')).map(([kind, of]) => (of === '(default)' ? `default ${kind.replace('-id', ' ID')}` : `${kind === 'user' ? '' : `${kind.replace('-id', ' ID')} `}${of}`)).join(' with ');

/** Parses "a=1, b unset" into values by name. Values can contain commas. */
export function valuesOf(text = '') {
  const found = new Map();
  for (const part of text.split(/, (?=[\w.-]+(?:=| unset$| unset,| set$| set,))/)) {
    const [, name, value] = /^([\w.-]+)(?:=(.*)| unset| set)$/s.exec(part) ?? [];
    if (name) found.set(name, value ?? (part.endsWith(' unset') ? '' : null));
  }
  return found;
}

/** An event as {who, did, on, changes: [{name, before, after}], detail, refused, failed, from, at, times, raw}. */
export function eventOf(raw) {
  const { class_uid: kind, activity_name: activity, resources: [on] = [], unmapped = {}, status, status_code: code } = raw;
  const api = raw.api?.operation ?? '';
  const event = {
    raw,
    at: raw.time,
    times: raw.count ?? 1,
    who: who(kind === 3002 ? raw.user : raw.actor?.user ?? raw.user),
    on: on?.name ?? '',
    type: on?.type ?? '',
    from: raw.src_endpoint?.ip ?? '',
    failed: status === 'Failure',
    refused: status === 'Failure' && (/AUTHORIZATION|NOT_ALLOWED|LOGIN/.test(code ?? '') || raw.severity_id === 3),
    reason: raw.status_detail ?? code ?? '',
    changes: [],
    detail: '',
  };
  if (kind === 3002) return { ...event, did: activity === 'Logoff' ? 'signed out' : event.failed ? 'tried to authenticate' : 'authenticated', detail: raw.auth_protocol ?? '' };
  if (kind === 3001) return { ...event, did: ACCOUNTS[activity] ?? activity, on: who(raw.user), type: 'user', detail: unmapped.detail ?? '' };
  if (kind === 3005) return { ...event, did: RIGHTS[activity] ?? activity, on: who(raw.user), type: 'user', detail: (raw.privileges ?? []).join(', ') };
  if (kind === 6002) return { ...event, who: `broker ${unmapped.node}`, did: ACTIVITIES[activity] ?? activity };
  const known = activity !== 'Read' && DEEDS.find(([way]) => way.test(api));
  const before = valuesOf(unmapped.before);
  const changes = /configs$|quotas$/i.test(api) ? [...valuesOf(unmapped.detail)].map(([name, after]) => ({ name, before: before.get(name), after })) : [];
  return {
    ...event,
    did: known ? known.slice(1, event.on ? 3 : 2).join(' ') : ACTIVITIES[activity] ?? activity.toLowerCase(),
    ...(event.type === 'quota' && { on: quotaOwner(event.on) }),
    // If the event has no resource and no known action, show the API name or route.
    detail: changes.length ? '' : unmapped.detail ?? (event.on || known ? '' : api.replace(WAYS, '')),
    changes,
  };
}

/** Event categories and the principal filter, as search expressions. */
export const KINDS = [['', 'Changes', 'value.unmapped.kind in ["management", "admin"]'], ['logins', 'Authentication', 'value.unmapped.kind == "authenticate"'], ['refused', 'Denied or failed', 'value.status == "Failure"'], ['all', 'All', '']];
export const by = (name) => `(has(value.actor) ? value.actor.user.name : has(value.user) ? value.user.name : "") == ${JSON.stringify(name)}`;
