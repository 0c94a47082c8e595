import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { usePages } from '../lib/load.js';
import { useKey } from '../lib/keys.js';
import { useCluster, useReadOnly } from '../lib/live.js';
import { useNoCreation, useSeesCluster } from '../lib/rights.js';
import { Link, navigate, useQuery } from '../lib/router.js';
import { bytes, bytesPerSecond, count, orUnknown, plural, storedRecords } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Icon } from '../components/Icon.js';
import { SearchBox } from '../components/SearchBox.js';
import { VirtualTable } from '../components/Table.js';
import { Badge, ChangeButton, PageHead } from '../components/parts.js';
import { Empty, Failed, Loading, Problem } from '../components/states.js';
import { REPORTED, ReportAge } from '../components/ReportAge.js';
import { topicHref, topicLink } from './links.js';
import { CreateTopicDialog } from './topic-create.js';
import { ConfigureTopicsDialog, DeleteTopicsDialog, EmptyTopicsDialog } from './topics-changes.js';

const PAGE_SIZE = 100;

const columns = (chosen, choose, owned, troubled) => [
  { key: 'choose', title: 'Select', hidden: true, spare: true, width: '38px', cell: (topic) => !topic.internal && html`<input type="checkbox" aria-label="Select ${topic.name}"
    checked=${chosen.has(topic.name)} onChange=${(event) => choose(topic, event.currentTarget.checked)} />` },
  { key: 'name', title: 'Name', sortable: true, least: 124, cell: ({ name, description, view_of: viewOf }) => html`${topicLink(name)}${viewOf && html` <small>view of ${viewOf}</small>`}${description && html` <small title=${description}>${description}</small>`}` },
  ...(owned ? [{ key: 'owner', title: 'Owner', spare: true, width: '130px', cell: ({ owner }) => html`<span title=${owner}>${owner}</span>` }] : []),
  { key: 'state', title: 'State', spare: true, width: troubled ? '160px' : '92px', cell: (topic) => html`<${TopicState} topic=${topic} />` },
  { key: 'partitions', title: 'Partitions', spare: true, number: true, sortable: true, width: '102px', cell: ({ partitions }) => count(partitions) },
  { key: 'replication_factor', title: 'Replicas', spare: true, number: true, width: '84px', cell: ({ replication_factor: replicas }) => replicas },
  { key: 'records', title: 'Records', number: true, sortable: true, width: '92px', about: 'Committed records. ~ marks an estimate', cell: (topic) => (topic.view_of ? '–' : storedRecords(topic)) },
  { key: 'size', title: 'Size', number: true, sortable: true, width: '88px', about: 'Total size of the leader replicas', cell: (topic) => (topic.view_of ? '–' : orUnknown(bytes, topic.size_bytes)) },
  { key: 'rate', title: 'Bytes in', spare: true, number: true, sortable: true, width: '96px', cell: (topic) => (topic.view_of ? '–' : orUnknown(bytesPerSecond, topic.bytes_in_per_s)) },
  { key: 'out', title: 'Bytes out', spare: true, number: true, width: '96px', cell: (topic) => orUnknown(bytesPerSecond, topic.bytes_out_per_s) },
];

function TopicState({ topic }) {
  if (topic.leaderless) return html`<${Badge} tone="bad">${topic.leaderless} offline<//>`;
  if (topic.under_replicated) return html`<${Badge} tone="warn">${topic.under_replicated} under-replicated<//>`;
  if (topic.records === null || topic.leaderless === null) return html`<${Badge} tone="warn">unknown<//>`;
  return topic.internal ? html`<${Badge}>internal<//>` : html`<span class="quiet">healthy</span>`;
}

async function ask(query, page, signal) {
  const { total, topics } = await get('/admin/topics', { ...query, ...REPORTED, count: true, page, page_size: PAGE_SIZE }, signal);
  return { total, rows: topics };
}

/** All topics. The broker searches, sorts and pages the list. */
export default function TopicsPage() {
  const [query, setQuery] = useQuery();
  const { search = '', internal = '', sort = '', order = '' } = query;
  const [dialog, setDialog] = useState('');
  const [chosen, setChosen] = useState(new Map());
  const readOnly = useReadOnly();
  const noCreation = useNoCreation();
  const seesCluster = useSeesCluster();
  const pages = usePages((page, signal) => ask({ search, internal, sort, order }, page, signal), [search, internal, sort, order], { pageSize: PAGE_SIZE, everyMs: 5_000 });
  useKey('c', 'Create a topic', () => !readOnly && !noCreation && setDialog('create'));
  const close = () => setDialog('');
  const choose = (topic, yes) => setChosen((before) => {
    const next = new Map(before);
    if (yes) next.set(topic.name, topic);
    else next.delete(topic.name);
    return next;
  });
  const several = {
    topics: [...chosen.keys()].sort(),
    onClose: close,
    onDone: () => {
      setChosen(new Map());
      pages.reload();
    },
  };
  const about = pages.total === undefined ? ' ' : plural(pages.total, 'topic') + (search ? ` matching “${search}”` : '');
  return html`<${Page} fills>
    <${PageHead} title="Topics" about=${about}>
      <${Link} class="button" href="/console/topic-activity">Find unused topics<//>
      ${seesCluster && html`<${Link} class="button" href="/console/deleted-topics">Deleted topics<//>`}
      <${ChangeButton} class="primary" reason=${noCreation} onClick=${() => setDialog('create')}><${Icon} name="plus" />Create topic<//>
    <//>
    <div class="bar">
      <${SearchBox} label="Search topics" value=${search} onSearch=${(text) => setQuery({ search: text })} />
      <label class="check"><input type="checkbox" checked=${internal === 'true'} onChange=${(event) => setQuery({ internal: event.currentTarget.checked && 'true' })} />Show internal topics</label>
      <${ReportAge} of=${pages.total ? [pages.rowAt(0)] : []} />
      ${chosen.size > 0 && html`<span class="push bar"><span>${plural(chosen.size, 'topic')} selected</span>
        <button type="button" class="link" onClick=${() => setChosen(new Map())}>Clear selection</button>
        <${ChangeButton} onClick=${() => setDialog('configure')}>Edit config<//>
        ${[...chosen.values()].some((topic) => !topic.view_of) && html`<${ChangeButton} class="danger" onClick=${() => setDialog('empty')}>Empty<//>`}
        <${ChangeButton} class="danger" onClick=${() => setDialog('delete')}>Delete<//></span>`}
    </div>
    ${pages.error && pages.total !== undefined && html`<${Problem} error=${pages.error} />`}
    <${TopicList} pages=${pages} search=${search} chosen=${chosen} onChoose=${choose} sort=${{ by: sort || 'name', down: order === 'desc' }}
      onSort=${({ by, down }) => setQuery({ sort: by === 'name' ? '' : by, order: down ? 'desc' : '' })} />
    ${dialog === 'create' && html`<${CreateTopicDialog} onClose=${close} onDone=${({ topic_name: name }) => navigate(topicHref(name))} />`}
    ${dialog === 'configure' && html`<${ConfigureTopicsDialog} ...${several} />`}
    ${dialog === 'empty' && html`<${EmptyTopicsDialog} ...${several} />`}
    ${dialog === 'delete' && html`<${DeleteTopicsDialog} ...${several} />`}
  <//>`;
}

function TopicList({ pages, search, sort, onSort, chosen, onChoose }) {
  const troubled = useCluster(({ counts }) => counts.leaderless + counts.under_replicated > 0) ?? true; // Only then is the state a long text.
  const seesAll = useSeesCluster();
  if (pages.total === undefined) return pages.error ? html`<${Failed} error=${pages.error} retry=${pages.reload} />` : html`<${Loading} />`;
  if (pages.total === 0) {
    return search
      ? html`<${Empty} title="No topics match “${search}”">The search is case-insensitive and matches any part of a name.<//>`
      : seesAll
        ? html`<${Empty} title="No topics">Create a topic here, with millrace topic create, or with any Kafka client.<//>`
        : html`<${Empty} title="No accessible topics">Ask an administrator for permissions on the topics that you need.<//>`;
  }
  // Hide the owner column if no topic on the first page has an owner.
  const owned = Array.from({ length: Math.min(pages.total, PAGE_SIZE) }, (unused, index) => pages.rowAt(index)).some((topic) => topic?.owner);
  return html`<${VirtualTable} label="Topics" columns=${columns(chosen, onChoose, owned, troubled)} pages=${pages} rowKey=${({ id }) => id} sort=${sort} onSort=${onSort} />`;
}
