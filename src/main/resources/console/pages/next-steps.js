// The suggested action for each kind of alert, and the page for it.
import { brokerHref, groupHref } from './links.js';

const PARTITIONS = {
  leaderless: ['Elect a leader', '/console/partitions?state=leaderless'],
  too_few_in_sync: ['View partitions', '/console/partitions?state=under_replicated'],
  under_replicated: ['View partitions', '/console/partitions?state=under_replicated'],
};

/** {label, href}, or null if the console offers no action. */
export function nextStep({ alert, broker, group, link, waits_for: away = [] }) {
  if (away.length === 1) return { label: `Recover broker ${away[0]}`, href: brokerHref(away[0]) };
  if (away.length > 1) return { label: 'Recover brokers', href: '/console/brokers' };
  if (PARTITIONS[alert]) return { label: PARTITIONS[alert][0], href: PARTITIONS[alert][1] };
  if (group) return { label: 'View group', href: groupHref(group) };
  if (link) return { label: 'View mirror', href: '/console/mirrors' };
  if (/^disk_/.test(alert)) return { label: 'Free up space', href: `${brokerHref(broker)}?tab=log-dirs` };
  if (/^log_dir_/.test(alert)) return { label: 'View log directories', href: `${brokerHref(broker)}?tab=log-dirs` };
  if (alert === 'remote_records_unreadable') return { label: 'Reset group offsets', href: '/console/groups' };
  if (alert === 'open_to_clients') return { label: 'Manage access', href: '/console/access' };
  return broker && alert !== 'open_to_nodes' ? { label: `View broker ${broker}`, href: brokerHref(broker) } : null;
}
