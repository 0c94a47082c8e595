// The permissions of the signed-in user. Pages disable other actions and show the missing permission.
import { useEffect } from '../vendor/preact-hooks.js';
import { get } from './api.js';
import { resourceName } from './rules.js';
import { Store, useStore } from './store.js';

/** ACLs can change while a page is open. */
const KEPT_MS = 30_000;
const MOST = 200;

/** Cached permissions by resource: {topic, group, transaction}. */
const answers = new Map();

function answer(of = {}) {
  const key = JSON.stringify(of);
  let known = answers.get(key);
  if (!known) {
    known = { store: new Store(null), askedMs: 0 };
    if (answers.size >= MOST) answers.delete(answers.keys().next().value);
    answers.set(key, known);
  }
  if (Date.now() - known.askedMs > KEPT_MS) {
    known.askedMs = Date.now();
    // Without a response, nothing is disabled. The broker still rejects the request and gives the reason.
    get('/admin/rights', of).then((rights) => known.store.set(rights), () => { known.askedMs = 0; });
  }
  return known.store;
}

/**
 * The reason why an action is disabled; empty if it is allowed. `needs` is {topic: 'DELETE', of: 'orders'}, {group: 'READ', of: 'billing'},
 * {transaction: 'WRITE', of: 'payments'} or {cluster: 'ALTER'}, or nothing.
 */
export function useLack(needs) {
  const { of, ...asked } = needs ?? {};
  const [kind, operation] = Object.entries(asked)[0] ?? [];
  const named = kind && kind !== 'cluster' ? { [kind]: of } : {};
  const store = answer(named);
  useEffect(() => { answer(named); });
  const rights = useStore(store);
  if (!rights || !kind || (rights[kind]?.includes(operation) ?? true)) return '';
  const type = kind === 'transaction' ? 'TRANSACTIONAL_ID' : kind.toUpperCase();
  return `Requires ${operation} permission on ${resourceName({ resource_type: type, resource_name: of })}.`;
}

/** Whether to link to cluster-wide pages. True until the broker reports otherwise. */
export const useSeesCluster = () => useStore(answer(), (rights) => rights?.cluster.includes('DESCRIBE') ?? true);

/** The reason why the user cannot create topics; empty if at least one topic name is allowed. */
export const useNoCreation = () => useStore(answer(), (rights) => ((rights?.create_topics ?? true) ? '' : 'Requires permission to create topics.'));

/** The reason why the user cannot register schemas; empty if that is allowed for at least one topic. */
export const useNoSchemas = () => useStore(answer(), (rights) => ((rights?.write_topics ?? true) ? '' : 'Registering a schema requires WRITE permission on at least one topic.'));
