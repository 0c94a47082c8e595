// Cluster-wide alerts, polled once for all components that show them.
import { useEffect } from '../vendor/preact-hooks.js';
import { get } from './api.js';
import { Store, useStore } from './store.js';

const EVERY_MS = 5_000;
/** Poll interval while a problem is too recent to be an alert. */
const SOON_MS = 2_000;
const REFUSED_MS = 30_000;

/** {value: {alerts, pending, notices, mutes, unresponsive_brokers}, error, loading, reload}, in the shape that useLoad returns. */
const state = new Store({ value: undefined, error: null, loading: true, reload: () => look() });
let watchers = 0;
let timer = 0;

/** Converts timestamps to the browser's clock, which may differ from the broker's. */
function here({ time_ms: now, ...found }) {
  const ahead = now ? Date.now() - now : 0;
  const timed = (alerts = []) => alerts.map((alert) => {
    const since = alert.since_ms ?? alert.raised_ms;
    return { ...alert, since: since ? since + ahead : null };
  });
  return { ...found, alerts: timed(found.alerts), pending: timed(found.pending), notices: timed(found.notices) };
}

async function look() {
  clearTimeout(timer);
  let next = EVERY_MS;
  if (!document.hidden) {
    try {
      const value = here(await get('/admin/alerts'));
      if (value.pending.length) next = SOON_MS;
      state.update((before) => ({ ...before, value, error: null, loading: false }));
    } catch (error) {
      if (error.status === 403) next = REFUSED_MS;
      state.update((before) => ({ ...before, error, loading: false }));
    }
  }
  clearTimeout(timer);
  if (watchers > 0) timer = setTimeout(look, next);
}

export function useAlerts() {
  useEffect(() => {
    if (watchers++ === 0) look();
    return () => {
      if (--watchers === 0) clearTimeout(timer);
    };
  }, []);
  return useStore(state);
}

/** The alerts that are not muted. */
export const loud = (alerts = []) => alerts.filter(({ muted }) => !muted);

export const useAlertTally = () => loud(useAlerts().value?.alerts).length;

const RANK = { critical: 0, warning: 1, notice: 2 };

/** Causes sort before their effects, and data loss sorts first among a group's alerts. Unlisted alerts sort in the middle. */
const WEIGHT = { no_quorum: -1, 'data-loss': 0, poison: 1, unassigned_partitions: 1, group_stalled: 1, rebalances: 3, under_replicated: 3, lag: 4 };
const weight = ({ name }) => WEIGHT[name] ?? 2;

/** Sorts by severity, then by weight, then oldest first. */
export const byUrgency = (one, other) => RANK[one.severity] - RANK[other.severity] || weight(one) - weight(other) || (one.since ?? Infinity) - (other.since ?? Infinity);

/** All problems, including muted ones and recent ones that are not alerts yet, most urgent first. */
export const findings = ({ alerts, pending }) => [...alerts, ...pending].sort(byUrgency);

/** Whether the latest request has shown that nothing is wrong. A mute stops notifications, and solves no problem. */
export const isAllClear = ({ value, error }) => !error && findings(value).length === 0 && value.unresponsive_brokers.length === 0;

/** The identity of an alert. */
export const alertId = ({ name, group, broker, path = '', port = '', link = '', topic = '', table = '' }) => [name, group ?? broker ?? '', path, port, link, topic, table].join(' ');

/** Alerts that report a broker as unavailable, starting with the most general. */
const OUTAGES = ['no_quorum', 'broker_not_active', 'broker_unresponsive'];

/** Merges the alerts that unavailable brokers cause into one, which has the others as its `effects`. Keeps the order. */
export function mergeOutage(alerts) {
  const related = alerts.filter(({ name, unavailable_brokers: brokers }) => OUTAGES.includes(name) || brokers?.length);
  if (related.length < 2) return alerts;
  const cause = OUTAGES.flatMap((name) => related.filter((alert) => alert.name === name))[0] ?? related[0];
  const outage = {
    ...cause,
    severity: related[0].severity,
    pending: related.every(({ pending }) => pending),
    muted: related.every(({ muted }) => muted),
    unavailable_brokers: [...new Set(related.flatMap(({ unavailable_brokers: brokers, broker }) => brokers ?? [broker]))],
    effects: related.filter((alert) => alert !== cause),
  };
  return alerts.flatMap((alert) => (alert === related[0] ? [outage] : related.includes(alert) ? [] : [alert]));
}
