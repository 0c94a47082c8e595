// Labels and formatting for quotas.
import { sizeOf } from './amounts.js';
import { bytesPerSecond, compact, duration } from './format.js';

const perSecond = (what) => (value) => (value === null ? '–' : `${compact(value)} ${what}/s`);

/** Kafka's quota types with their labels. `of` is the kind of entity that they apply to. */
export const QUOTAS = {
  producer_byte_rate: { label: 'Produce rate', hint: 'Bytes per second, such as 5 MB', show: bytesPerSecond, of: 'clients', isSize: true },
  consumer_byte_rate: { label: 'Fetch rate', hint: 'Bytes per second, such as 5 MB', show: bytesPerSecond, of: 'clients', isSize: true },
  request_percentage: { label: 'Request time', hint: 'Percentage of one network thread', show: (value) => (value === null ? '–' : `${compact(value)} %`), of: 'clients' },
  controller_mutation_rate: { label: 'Mutation rate', hint: 'Partitions created or deleted per second', show: perSecond('partitions'), of: 'clients' },
  connection_creation_rate: { label: 'Connection rate', hint: 'New connections per second', show: perSecond('connections'), of: 'addresses' },
};

/** Parses a quota value. NaN if invalid. */
export const quotaOf = (name, text) => (QUOTAS[name].isSize ? sizeOf(text) : text.trim() === '' ? NaN : Number(text));

export const quotaLabel = (name) => QUOTAS[name]?.label ?? name;
export const quotaValue = (name, value) => (QUOTAS[name] ? QUOTAS[name].show(value) : String(value));

const SUBJECTS = { user: 'user', 'client-id': 'client ID', ip: 'IP address' };

/** "user ann with client ID app", "default user" */
export const entityName = (entity) => ['user', 'client-id', 'ip'].filter((subject) => subject in entity)
  .map((subject) => (entity[subject] === null ? `default ${SUBJECTS[subject]}` : `${SUBJECTS[subject]} ${entity[subject]}`)).join(' with ');

/** The client that uses a quota: "ann", "client ID app" */
export const clientName = ({ quota, user, client_id: client }) => {
  if (quota === 'connection_creation_rate') return client;
  return [user, client && `client ID ${client}`].filter(Boolean).join(', ') || 'all clients';
};

export const waitText = (ms) => `throttled for ${duration(Math.max(1000, ms))}`;
