// Human-readable descriptions of ACLs, and ACL templates.

const KINDS = {
  TOPIC: 'topic',
  GROUP: 'group',
  CLUSTER: 'cluster',
  TRANSACTIONAL_ID: 'transactional ID',
  DELEGATION_TOKEN: 'delegation token',
  USER: 'user',
};

/** The operations of each resource type, most common first. */
export const OPERATIONS = {
  TOPIC: ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
  GROUP: ['READ', 'DELETE', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'ALL'],
  CLUSTER: ['CREATE', 'ALTER', 'DESCRIBE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'IDEMPOTENT_WRITE', 'CLUSTER_ACTION', 'ALL'],
  TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE', 'TWO_PHASE_COMMIT', 'ALL'],
  DELEGATION_TOKEN: ['DESCRIBE', 'ALL'],
  USER: ['CREATE_TOKENS', 'DESCRIBE_TOKENS', 'ALL'],
};

export const kindName = (type) => KINDS[type] ?? type.toLowerCase().replaceAll('_', ' ');
export const KIND_OPTIONS = Object.entries(KINDS);

/** "ann", "all users", "role analyst" */
export function whoName(principal) {
  if (principal === 'User:*') return 'all users';
  const [type, ...rest] = principal.split(':');
  const name = rest.join(':');
  return type === 'User' ? name : `${type.toLowerCase()} ${name}`;
}

/** A principal as input text. The User: prefix is omitted unless that would be ambiguous. */
export const whoField = (principal) => (principal.startsWith('User:') && !principal.slice(5).includes(':') ? principal.slice(5) : principal);

/** "topic orders", "topics with prefix orders-", "all topics" */
export function resourceName({ resource_type: type, resource_name: name, pattern_type: pattern }) {
  if (type === 'CLUSTER') return 'the cluster';
  if (pattern === 'PREFIXED') return `${kindName(type)}s with prefix ${name}`;
  return name === '*' ? `all ${kindName(type)}s` : `${kindName(type)} ${name}`;
}

/** "Allow READ on topic orders for ann from 10.0.0.0/8" */
export function sentence(rule) {
  const from = rule.host === '*' ? '' : ` from ${rule.host}`;
  return `${rule.permission === 'ALLOW' ? 'Allow' : 'Deny'} ${rule.operation} on ${resourceName(rule)} for ${whoName(rule.principal)}${from}`;
}

/** "a", "a and b", "a, b and c" */
export const listed = (words, last = 'and') => (words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`);

/** A resource pattern from a name. A trailing asterisk makes it a prefix. */
export function named(type, text) {
  const name = text.trim();
  return name.length > 1 && name.endsWith('*')
    ? { resource_type: type, resource_name: name.slice(0, -1), pattern_type: 'PREFIXED' }
    : { resource_type: type, resource_name: name };
}

const on = (type, text, ...operations) => operations.map((operation) => ({ ...named(type, text), operation }));
const onCluster = (...operations) => operations.map((operation) => ({ resource_type: 'CLUSTER', operation }));
const names = (text) => text.split(',').map((name) => name.trim()).filter(Boolean);
const onEach = (type, text, ...operations) => names(text).flatMap((name) => on(type, name, ...operations));

const TOPIC = { name: 'topic', label: 'Topic', list: 'topics', hint: 'A name such as orders, or a prefix such as orders-*. Separate multiple topics with commas.' };
const GROUP = { name: 'group', label: 'Group', list: 'groups', hint: 'The group.id of the consumers, or a prefix such as billing-*.' };

/**
 * ACL templates. Field values are strings. An `optional` field can be empty, and a field with `check` is a checkbox ('yes' or ''). `rules(values)`
 * returns the ACLs without a principal.
 */
export const RECIPES = [
  {
    name: 'consumer',
    label: 'Consume from a topic with a consumer group',
    fields: [TOPIC, GROUP],
    rules: ({ topic, group }) => [...onEach('TOPIC', topic, 'READ'), ...on('GROUP', group, 'READ')],
  },
  {
    name: 'worker',
    label: 'Work on the jobs of a queue',
    fields: [
      { name: 'queue', label: 'Queue', list: 'groups', hint: 'A name such as emails, or a prefix such as emails-*.' },
      { ...TOPIC, optional: true, hint: 'Only if the queue reads a topic with another name.' },
    ],
    rules: ({ queue, topic }) => [...onEach('TOPIC', topic.trim() || queue, 'READ'), ...onEach('GROUP', queue, 'READ')],
  },
  {
    name: 'masked',
    label: 'View messages with sensitive fields masked',
    fields: [{ ...TOPIC, hint: 'The topic config masked.fields lists the masked fields. This does not allow Kafka clients to consume.' }],
    rules: ({ topic }) => names(topic).flatMap((name) => [...on('TOPIC', name, 'DESCRIBE'), ...on('TOPIC', `masked:${name}`, 'READ')]),
  },
  {
    name: 'producer',
    label: 'Produce to a topic',
    fields: [
      TOPIC,
      { name: 'transactions', label: 'Transactional ID', optional: true, hint: 'Only for transactional producers.' },
      { name: 'create', check: 'Allow creating the topic' },
    ],
    rules: ({ topic, transactions, create }) => [
      ...onEach('TOPIC', topic, 'WRITE', ...(create ? ['CREATE'] : [])),
      ...(transactions ? on('TRANSACTIONAL_ID', transactions, 'WRITE') : []),
    ],
  },
  {
    name: 'streams',
    label: 'Run a Kafka Streams application',
    fields: [
      { name: 'application', label: 'Application ID', hint: 'The prefix of its internal topics and transactional IDs, and its group ID.' },
      { name: 'inputs', label: 'Input topics', list: 'topics', hint: 'Separate multiple topics with commas.' },
      { name: 'outputs', label: 'Output topics', list: 'topics', optional: true, hint: 'Separate multiple topics with commas.' },
    ],
    rules: ({ application, inputs, outputs }) => [
      ...onEach('TOPIC', inputs, 'READ'),
      ...onEach('TOPIC', outputs, 'WRITE'),
      ...on('TOPIC', `${application.trim()}-*`, 'ALL'),
      ...on('GROUP', application, 'READ'),
      ...on('TRANSACTIONAL_ID', `${application.trim()}-*`, 'WRITE'),
    ],
  },
  {
    name: 'topics',
    label: 'Manage topics with a prefix',
    fields: [
      { name: 'prefix', label: 'Topic prefix', hint: 'For example, orders-' },
      { name: 'records', check: 'Allow producing and consuming' },
    ],
    rules: ({ prefix, records }) => on('TOPIC', `${prefix.trim()}*`,
      ...(records ? ['ALL'] : ['CREATE', 'DELETE', 'ALTER', 'ALTER_CONFIGS'])),
  },
  {
    name: 'watcher',
    label: 'Describe all resources, without access to records',
    fields: [],
    rules: () => [
      ...onCluster('DESCRIBE', 'DESCRIBE_CONFIGS'),
      ...on('TOPIC', '*', 'DESCRIBE', 'DESCRIBE_CONFIGS'),
      ...on('GROUP', '*', 'DESCRIBE'),
      ...on('TRANSACTIONAL_ID', '*', 'DESCRIBE'),
    ],
  },
  {
    name: 'administrator',
    label: 'Full access',
    fields: [],
    rules: () => [...onCluster('ALL'), ...['TOPIC', 'GROUP', 'TRANSACTIONAL_ID'].flatMap((type) => on(type, '*', 'ALL'))],
  },
];
