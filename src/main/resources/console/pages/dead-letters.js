import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Link } from '../lib/router.js';
import { count, orUnknown, plural } from '../lib/format.js';
import { Page } from '../components/Page.js';
import { Table } from '../components/Table.js';
import { PageHead } from '../components/parts.js';
import { Empty, Loaded } from '../components/states.js';
import { groupLink } from './links.js';

const COLUMNS = [
  { key: 'topic', title: 'Topic', cell: ({ topic }) => html`<${Link} href=${path`/console/dead-letters/${topic}`}>${topic}<//>` },
  { key: 'groups', title: 'Groups', cell: ({ groups }) => groups.map((group, index) => html`${index > 0 && ', '}${groupLink(group)}`) },
  { key: 'open', title: 'Unresolved records', number: true, width: '160px', about: 'Records that have not been redriven or discarded', cell: ({ open, approximate }) => `${approximate ? 'at most ' : ''}${orUnknown(count, open)}` },
];

/** All DLQ topics. */
export default function DeadLettersPage() {
  const load = useLoad((signal) => get('/admin/dead-letters', {}, signal), [], { everyMs: 5_000 });
  const topics = load.value?.topics ?? [];
  const open = topics.reduce((sum, topic) => sum + (topic.open ?? 0), 0);
  const atMost = topics.some((topic) => topic.approximate) ? 'At most ' : '';
  return html`<${Page}>
    <${PageHead} title="Dead-letter queues" about=${load.value ? `${topics.some((topic) => topic.open === null) ? 'An unknown number of unresolved records' : atMost + plural(open, 'unresolved record')} in ${plural(topics.length, 'topic')}` : ' '} />
    <${Loaded} from=${load} what="Counting DLQ records">${() => (topics.length === 0
      ? html`<${Empty} icon="check" title="No dead-letter queues">A dead-letter queue (DLQ) receives records that consumers reject or that reach the delivery limit. To give a share group a DLQ, set${' '}
          <code>errors.deadletterqueue.topic.name</code>.<//>`
      : html`<${Table} label="DLQ topics" columns=${COLUMNS} rows=${topics} rowKey=${({ topic }) => topic} />`)}<//>
  <//>`;
}
