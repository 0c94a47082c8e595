import { html } from '../lib/html.js';
import { STALLED, byUrgency, useAlerts } from '../lib/alerts.js';
import { duration } from '../lib/format.js';
import { isSilent, stallReason } from '../lib/stall.js';
import { Badge } from '../components/parts.js';
import { Findings } from '../components/Findings.js';
import { hostOf } from './links.js';

/** The host of a member, or a warning if the member blocks a rebalance or has stopped sending heartbeats. */
export function Place({ group, member }) {
  if (member.awaited) return html`<${Badge} tone="warn" title="Last seen at ${hostOf(member)}. The group cannot consume until this member rejoins or the rebalance times out.">blocking rebalance<//>`;
  if (!isSilent(group, member)) return hostOf(member);
  return html`<${Badge} tone="warn" title="Last seen at ${hostOf(member)}. Members send a heartbeat every few seconds. This member will be removed when its session times out.">silent for ${duration(member.since_heard_ms)}<//>`;
}

/** The problems of a group, most urgent first. */
export function GroupTrouble({ group }) {
  const { alerts = [], young = [] } = useAlerts().value ?? {};
  const message = stallReason(group);
  const said = message && (group.members.length ? STALLED : 'unassigned_partitions'); // The alert that would duplicate the message.
  const found = [...alerts, ...young].filter((alert) => alert.group === group.group && alert.name !== said).sort(byUrgency);
  const since = group.since_commit_ms === null ? null : Date.now() - group.since_commit_ms;
  const all = message ? [{ name: STALLED, severity: 'critical', message, since }, ...found] : found;
  return all.length > 0 && html`<${Findings} label="Group problems" alerts=${all} here />`;
}
