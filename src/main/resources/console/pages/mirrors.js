import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { bytes, count, duration, plural } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { Badge, PageHead } from '../components/parts.js';
import { Empty, Loaded } from '../components/states.js';
import { topicLink } from './links.js';

/** Below a second a mirror has everything, as far as a person can tell. */
const behind = (ms) => (ms < 1_000 ? html`<span class="quiet">nothing</span>` : duration(ms));

const columns = [
  { key: 'topic', title: 'Topic', least: 140, cell: ({ topic }) => topicLink(topic) },
  { key: 'state', title: 'State', width: '104px', cell: ({ state, troubles }) => html`<${Badge} tone=${troubles.length ? 'bad' : state === 'follows' ? 'good' : ''}
    title=${troubles[0] ?? (state === 'follows' ? 'Gets its records from the other cluster' : 'Can be written here')}>${troubles.length ? 'stalled' : state === 'follows' ? 'copied' : 'promoted'}<//>` },
  { key: 'size', title: 'Size here', number: true, width: '120px', spare: true, cell: ({ bytes: size, state }) => (state === 'follows' ? bytes(size) : '–') },
  { key: 'missing', title: 'Missing', about: 'Records that the other cluster has and this one has not', number: true, width: '90px', cell: ({ records_behind: records, state, lag_known: known }) => (state !== 'follows' ? '–' : known ? count(records) : 'unknown') },
  { key: 'behind', title: 'Behind', about: 'How long ago this cluster had everything', width: '120px', spare: true, cell: ({ ms_behind: ms, state }) => (state === 'follows' ? behind(ms) : '–') },
];

const withTroubles = (topic) => ({ ...topic, troubles: topic.partitions.map(({ trouble }) => trouble).filter(Boolean) });

/** What a takeover would lose now, in words. */
function Loss({ link }) {
  if (link.following === 0) return 'Everything that came from there is this cluster’s own.';
  if (link.paused) return 'The link is paused. A failover now would lose what was written to the source since.';
  if (!link.lag_known) return 'It is unknown how many records a failover would lose now.';
  if (link.ms_behind < 1_000) return link.troubles.length ? 'A failover now would lose what the errors below keep from being mirrored.' : 'A failover now would lose nothing.';
  const worst = link.topics.reduce((one, other) => (other.ms_behind > one.ms_behind ? other : one));
  return `A failover now would lose what was written to ${worst.topic} in the last ${duration(link.ms_behind)}.`;
}

function Mirror({ link }) {
  const topics = link.topics.map(withTroubles);
  const troubles = [...new Set([...link.troubles.map(({ trouble }) => trouble), ...topics.flatMap((topic) => topic.troubles)])];
  return html`<section class="mirror">
    <h2>${link.name} <span class="quiet">from ${link.source}</span></h2>
    <p><${Loss} link=${link} /></p>
    ${troubles.slice(0, 5).map((trouble) => html`<p class="problem" key=${trouble}>${trouble}</p>`)}
    <${Table} label=${`Topics from ${link.name}`} columns=${columns} rows=${topics} rowKey=${({ topic }) => topic} />
  </section>`;
}

async function everything(signal) {
  const { mirrors } = await get('/admin/mirrors', {}, signal);
  return Promise.all(mirrors.map(({ name }) => get(path`/admin/mirrors/${name}`, {}, signal)));
}

/** Topics that are copied from other clusters: how far they are, and what keeps them. */
export default function MirrorsPage() {
  const load = useLoad(everything, [], { everyMs: 5_000 });
  return html`<${Page}>
    <${PageHead} title="Mirrors" about=${load.value ? plural(load.value.length, 'other cluster') : ' '} />
    <${Loaded} from=${load} what="Looking at mirrors">${(links) => (links.length === 0
      ? html`<${Empty} icon="link" title="Nothing is copied from other clusters"><code>millrace mirror create</code> begins to, <code>millrace migrate</code> leads a Kafka over.<//>`
      : links.map((link) => html`<${Mirror} key=${link.name} link=${link} />`))}<//>
  <//>`;
}
