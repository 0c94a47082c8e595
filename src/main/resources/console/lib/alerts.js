// What is wrong in the whole cluster, asked for once for all who show it.
import { useEffect } from '../vendor/preact-hooks.js';
import { get } from './api.js';
import { Store, useStore } from './store.js';

const EVERY_MS = 5_000;
/** What has just begun is looked at more often. */
const SOON_MS = 2_000;
const REFUSED_MS = 30_000;

/** {value: {alerts, young, notices, unanswered}, error, loading, reload} as useLoad has it. */
const state = new Store({ value: undefined, error: null, loading: true, reload: () => look() });
let watchers = 0;
let timer = 0;

/** Times as this browser's clock has them, which may differ from the node's. */
function here({ time_ms: now, ...found }) {
  const ahead = now ? Date.now() - now : 0;
  const timed = (alerts = []) => alerts.map((alert) => {
    const since = alert.since_ms ?? alert.raised_ms;
    return { ...alert, since: since ? since + ahead : null };
  });
  return { ...found, alerts: timed(found.alerts), young: timed(found.young), notices: timed(found.notices) };
}

async function look() {
  clearTimeout(timer);
  let next = EVERY_MS;
  if (!document.hidden) {
    try {
      const value = here(await get('/admin/alerts'));
      if (value.young.length) next = SOON_MS;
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

/** Those that nobody has muted. */
export const loud = (alerts = []) => alerts.filter(({ muted }) => !muted);

export const useAlertTally = () => loud(useAlerts().value?.alerts).length;

const RANK = { critical: 0, warning: 1, notice: 2 };

/** Causes come before what follows from them; of a group that does not get on, what is lost for good comes first. Anything else is in between. */
const WEIGHT = { no_quorum: -1, 'data-loss': 0, poison: 1, 'no-owner': 1, standstill: 1, rebalances: 3, under_replicated: 3, lag: 4 };
const weight = ({ alert }) => WEIGHT[alert] ?? 2;

/** The worst first, and of those alike what has lasted longest. */
export const byUrgency = (one, other) => RANK[one.severity] - RANK[other.severity] || weight(one) - weight(other) || (one.since ?? Infinity) - (other.since ?? Infinity);

/** Everything that somebody should know of now, young ones and alerts alike, the worst first. */
export const findings = ({ alerts, young }) => [...loud(alerts), ...loud(young)].sort(byUrgency);

/** What a node knows an alert by. */
export const alertId = ({ alert, group, broker, path = '', link = '' }) => [alert, group ?? broker ?? '', path, link].join(' ');
