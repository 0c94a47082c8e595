// Detects a stalled group and explains the cause.
import { count, duration, plural } from './format.js';

/** A group with lag that has not committed for this long is stalled. */
const STUCK_MS = 60_000;

/** Members send a heartbeat every few seconds. */
const SILENT_MS = 20_000;

/** Kafka prefixes host addresses with a slash. */
const named = ({ client, host }) => `${client || 'a consumer'} on ${host.replace(/^\//, '')}`;

const UUID = /-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;

/** Shortens a rebalance reason: removes the UUID from member IDs and formats durations. */
export const inWords = (reason) => reason.replace(UUID, '').replace(/\b(\d+) ms\b/g, (_, ms) => duration(Number(ms)));

/** Whether a member appears to have failed. Members that wait for a rebalance to complete are silent too, so only stable groups count. */
export const isSilent = (group, { since_heard_ms: since }) => /stable/i.test(group.state) && since !== null && since > SILENT_MS;

/** Why a group is stalled and what to do; empty if it is not stalled. */
export function stallReason(group) {
  const { members, lag, lag_ms: behindMs, since_commit_ms: sinceCommit, last_trouble: trouble } = group;
  if (!lag || behindMs < STUCK_MS || (sinceCommit ?? Infinity) < STUCK_MS) return '';
  const backlog = `lag is ${plural(lag, 'record')}`;
  if (!members.length) {
    return trouble
      ? `The group has no active members, and ${backlog}. Its consumers were lost: ${inWords(trouble)}. They may be hung. Restart them.`
      : `The group has no active members, and ${backlog}. Start its consumers.`;
  }
  const awaited = members.filter((member) => member.awaited);
  const silent = members.filter((member) => isSilent(group, member));
  const stalled = `The group is stalled: ${backlog}, and it has ${sinceCommit === null ? 'never committed an offset' : `not committed for ${duration(sinceCommit)}`}.`;
  if (awaited.length) return `${stalled} The rebalance is waiting for ${named(awaited[0])}${awaited.length > 1 ? ` and ${count(awaited.length - 1)} more` : ''} to rejoin. Restart ${awaited.length > 1 ? 'them' : 'it'}.`;
  if (silent.length) return `${stalled} No recent heartbeat from ${named(silent[0])}${silent.length > 1 ? ` and ${count(silent.length - 1)} more` : ''}. Restart ${silent.length > 1 ? 'them' : 'it'}.`;
  return `${stalled} Its consumers are still members, but may be stuck processing records. Check their logs and restart them.`;
}
