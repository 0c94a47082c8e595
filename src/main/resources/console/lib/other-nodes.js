// The console URLs of the other brokers, cached in case this broker fails.
import { useEffect } from '../vendor/preact-hooks.js';
import { get } from './api.js';
import { live, useConnection } from './live.js';
import { Store, useStore } from './store.js';

const KEY = 'millrace.consoles';
const EVERY_MS = 60_000;
const EVERYWHERE = ['', '0.0.0.0', '::', '[::]'];

const isLocal = (host) => /^(localhost|127\.|\[?::1)/.test(host);
const bracketed = (host) => (host.includes(':') && !host.startsWith('[') ? `[${host}]` : host);

/** The console URLs that this browser can reach. A loopback address is useless to a browser on another host. */
export function reachable(consoles, brokers, here = location.hostname) {
  return consoles.flatMap(({ broker, scheme, host, port }) => {
    const advertised = brokers.find(({ id }) => id === broker)?.endpoints.find((each) => each.host)?.host;
    const name = EVERYWHERE.includes(host) ? advertised ?? here : host;
    return isLocal(name) && !isLocal(here) ? [] : [{ broker, url: `${scheme}://${bracketed(isLocal(name) ? here : name)}:${port}` }];
  });
}

function remembered() {
  try {
    const kept = JSON.parse(localStorage.getItem(KEY) ?? '[]');
    return Array.isArray(kept) ? kept.filter(({ url }) => /^https?:/.test(url)) : [];
  } catch {
    return [];
  }
}

const known = new Store(remembered());
let askedMs = 0;

async function ask() {
  if (Date.now() - askedMs < EVERY_MS) return;
  askedMs = Date.now();
  try {
    const { consoles } = await get('/admin/consoles');
    known.set(reachable(consoles, live.value.cluster?.brokers ?? []));
    localStorage.setItem(KEY, JSON.stringify(known.value));
  } catch {
    askedMs = 0; // Not authorized, or storage is unavailable: the list is optional.
  }
}

/** The consoles of the other brokers that were active at the last update: [{broker, url}]. */
export function useOtherNodes() {
  const connection = useConnection();
  const all = useStore(known);
  useEffect(() => {
    if (connection !== 'live') return undefined;
    ask();
    const timer = setInterval(ask, EVERY_MS);
    return () => clearInterval(timer);
  }, [connection]);
  const away = new Set(live.value.cluster?.brokers.filter(({ state }) => state !== 'ACTIVE').map(({ id }) => id));
  return all.filter(({ broker, url }) => new URL(url).origin !== location.origin && !away.has(broker));
}
