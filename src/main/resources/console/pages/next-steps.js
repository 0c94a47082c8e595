// The suggested action for each kind of alert, and the page for it.
import { brokerHref, groupHref, partitionHref } from './links.js';

const PARTITIONS = {
  offline_partitions: ['Elect a leader', '/console/partitions?state=leaderless'],
  under_min_isr: ['View partitions', '/console/partitions?state=under_min_isr'],
  under_replicated: ['View partitions', '/console/partitions?state=under_replicated'],
};

/** {label, href}, or null if the console offers no action. */
export function nextStep({ name, broker, group, link, topic, partition, unavailable_brokers: away = [] }) {
  if (away.length === 1) return { label: `Recover broker ${away[0]}`, href: brokerHref(away[0]) };
  if (away.length > 1) return { label: 'Recover brokers', href: '/console/brokers' };
  if (PARTITIONS[name]) return { label: PARTITIONS[name][0], href: PARTITIONS[name][1] };
  if (name === 'hot_partition') return { label: 'View partition', href: partitionHref({ topic, partition }) };
  if (name === 'missing_topic') return { label: 'View topics', href: '/console/topics' };
  if (group) return { label: 'View group', href: groupHref(group) };
  if (link) return { label: 'View mirror', href: '/console/mirrors' };
  if (/^disk_/.test(name)) return { label: 'Free up space', href: `${brokerHref(broker)}?tab=log-dirs` };
  if (/^log_dir_/.test(name)) return { label: 'View log directories', href: `${brokerHref(broker)}?tab=log-dirs` };
  if (name === 'remote_records_unreadable') return { label: 'Reset group offsets', href: '/console/groups' };
  if (name === 'open_to_clients') return { label: 'Manage access', href: '/console/access' };
  return broker && name !== 'open_to_nodes' ? { label: `View broker ${broker}`, href: brokerHref(broker) } : null;
}
