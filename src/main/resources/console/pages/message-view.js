import { useEffect, useMemo, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path, post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { useLoad } from '../lib/load.js';
import { MessageSearch } from '../lib/message-search.js';
import { preview } from '../lib/payload.js';
import { navigate } from '../lib/router.js';
import { useStore } from '../lib/store.js';
import { Warnings } from '../components/Consequences.js';
import { Dialog } from '../components/Dialog.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { Table } from '../components/Table.js';
import { Problem } from '../components/states.js';
import { topicHref } from './links.js';

const PREVIEWED = 5;
const MAX_PREVIEW_MS = 5_000;
const TOMBSTONES = [['', 'not decided'], ['true', 'Return a tombstone, which reveals the key'], ['false', 'Leave it out, so tables can keep stale keys']];
const COLUMNS = [
  { key: 'offset', title: 'Partition:offset', width: '130px', cell: ({ partition, offset }) => `${partition}:${offset}` },
  { key: 'key', title: 'Key', width: '22%', cell: ({ key }) => html`<code>${preview(key)}</code>` },
  { key: 'value', title: 'Value', cell: ({ value }) => html`<code>${preview(value)}</code>` },
];

/** Creates a view from the parameters of a search, which the broker turns into one expression. */
export function SaveViewDialog({ topic, query: { filter, text, key, value, header, partitions }, onClose }) {
  const found = useLoad((signal) => get(path`/topics/${topic}/search-filter`, { filter, text, key, value, header, partitions }, signal), [topic]);
  if (found.error) return html`<${Dialog} title="Save search as view" onClose=${onClose}><${Problem} error=${found.error} /><//>`;
  return found.value ? html`<${ViewForm} topic=${topic} filter=${found.value.filter} onClose=${onClose} />` : null;
}

function ViewForm({ topic, filter, onClose }) {
  const [form, setForm] = useState({ name: `${topic}-view`, filter, mask: '', tombstones: '' });
  const set = (field) => (value) => setForm((before) => ({ ...before, [field]: value }));
  const described = useLoad((signal) => get(path`/topics/${topic}`, {}, signal), [topic]);
  const compacted = described.value && (described.value.configs?.['cleanup.policy']?.includes('compact') ?? true);
  const configs = { 'view.of': topic, 'view.filter': form.filter.trim(), 'view.mask': form.mask.trim(), 'view.tombstones.enable': form.tombstones };
  const body = { topic_name: form.name.trim(), configs: Object.fromEntries(Object.entries(configs).filter(([, value]) => value !== '')) };
  const run = async (dryRun) => ({ ...(await post('/admin/topics', body, { dry_run: dryRun })), filter: configs['view.filter'] });
  return html`<${PlanDialog} wide title="Save search as view" action="Create view" inputs=${body} ready=${body.topic_name !== ''} run=${run}
      plan=${(plan) => html`<${Warnings} warnings=${plan.warnings} /><${Preview} topic=${topic} filter=${plan.filter} />`}
      done="Created view ${body.topic_name}." onDone=${(created) => navigate(topicHref(created.topic_name))} onClose=${onClose}>
    <p class="quiet">A view is a read-only topic that returns the matching records of ${topic} to any Kafka client. The range of the search does not apply to it.</p>
    <div class="fields">
      <${Field} class="wide" label="Name" name="name" value=${form.name} onInput=${set('name')} autofocus required maxlength="249" />
      <${Field} class="wide" label="Filter" name="filter" kind="area" rows="2" value=${form.filter} onInput=${set('filter')} hint="A CEL expression. If it is empty, every record matches." />
      <${Field} class="wide" label="Masked fields" name="mask" value=${form.mask} onInput=${set('mask')} placeholder="none" hint="A list such as value.card, headers.token, or an allow list such as value except value.id" />
      ${compacted && html`<${Field} class="wide" label="If a record does not match" name="tombstones" kind="select" options=${TOMBSTONES} value=${form.tombstones} onInput=${set('tombstones')} />`}
    </div>
  <//>`;
}

function Preview({ topic, filter }) {
  const search = useMemo(() => new MessageSearch(), []);
  const { status, matches: rows, progress, error } = useStore(search.state);
  useEffect(() => {
    search.start(topic, { filter, decode: true, order: 'newest', limit: PREVIEWED });
    const timer = setTimeout(() => search.stop(), MAX_PREVIEW_MS);
    return () => {
      clearTimeout(timer);
      search.stop();
    };
  }, [topic, filter]);
  const checked = plural(progress?.records ?? 0, 'checked record');
  const failures = progress?.failed ? [`The filter fails on ${progress.failed} of ${checked}. The view leaves such records out and raises an alert. ${progress.first_failure ?? ''}`] : [];
  return html`<h3>Latest matching records, before masking</h3>
    ${rows.length > 0 && html`<${Table} label="Latest matching records" columns=${COLUMNS} rows=${rows} rowKey=${({ partition, offset }) => `${partition}:${offset}`} />`}
    ${!rows.length && !error && html`<p class="quiet">${['idle', 'searching'].includes(status) ? 'Searching …' : `No match in ${checked}.`}</p>`}
    <${Warnings} warnings=${failures} />
    <${Problem} error=${error} />`;
}
