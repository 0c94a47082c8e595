// The live state of the cluster: one stream of Server-Sent Events for the whole page.
//
// The stream is closed while the tab is hidden, because browsers allow six connections per site across all tabs. If no event arrives for a while,
// the connection is treated as lost and reopened, whatever state the browser reports.
import { get } from './api.js';
import { prefixed } from './prefix.js';
import { Store, useStore } from './store.js';

const SILENCE_MS = 7_000;
const RETRY_MS = [500, 1_000, 2_000, 5_000];

/** Retry interval for a user who is not authorized to describe the cluster. ACLs can change. */
const REFUSED_RETRY_MS = 30_000;

/** connection: connecting | live | lost | refused. cluster: the latest event, null before the first. refusal: why there is none. */
export const live = new Store({ connection: 'connecting', cluster: null, refusal: null });

let source = null;
let attempt = 0;
let silence = 0;
let retry = 0;

export function startLive() {
  document.addEventListener('visibilitychange', () => (document.hidden ? close() : open()));
  addEventListener('online', open);
  open();
}

function open() {
  close();
  if (document.hidden) return;
  source = new EventSource(prefixed('/admin/stream'));
  source.addEventListener('cluster', (event) => accept(JSON.parse(event.data)));
  source.onerror = lost;
  silence = setTimeout(lost, SILENCE_MS);
}

function close() {
  clearTimeout(silence);
  clearTimeout(retry);
  source?.close();
  source = null;
}

function lost() {
  close();
  if (live.value.connection !== 'refused') {
    live.update((state) => ({ ...state, connection: state.cluster ? 'lost' : attempt > 1 ? 'lost' : 'connecting' }));
  }
  retry = setTimeout(open, RETRY_MS[Math.min(attempt++, RETRY_MS.length - 1)]);
  askWhy();
}

/** EventSource does not expose why it failed. A plain request does, or redirects to the sign-in page. */
async function askWhy() {
  try {
    await get('/admin/cluster');
  } catch (refusal) {
    if (refusal.status !== 403) return;
    clearTimeout(retry);
    retry = setTimeout(open, REFUSED_RETRY_MS);
    live.update(() => ({ connection: 'refused', cluster: null, refusal }));
  }
}

function accept(cluster) {
  attempt = 0;
  clearTimeout(silence);
  silence = setTimeout(lost, SILENCE_MS);
  live.update(() => ({ connection: 'live', cluster, refusal: null }));
}

/** The latest state of the cluster, or a part of it. */
export const useCluster = (select = (cluster) => cluster) => useStore(live, (state) => (state.cluster ? select(state.cluster) : undefined));

/** The ApiError that denies this user access to the cluster state, or null. */
export const useRefusal = () => useStore(live, (state) => state.refusal);

export const useConnection = () => useStore(live, (state) => state.connection);

/** What the broker reports while it has no quorum; empty while it has one. */
export const useNoQuorum = () => useStore(live, (state) => state.cluster?.quorum?.message ?? '');

/** The reason why this broker rejects changes; empty if it accepts them. */
export const useReadOnly = () =>
  useStore(live, (state) => (state.cluster?.read_only ? 'The HTTP API of this broker is read-only (http.read.only=true).' : ''));
