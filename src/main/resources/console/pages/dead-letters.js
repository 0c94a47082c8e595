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
  { key: 'groups', title: 'Of groups', cell: ({ groups }) => groups.map((group, index) => html`${index > 0 && ', '}${groupLink(group)}`) },
  { key: 'open', title: 'Open letters', number: true, width: '140px', about: 'Neither given back nor discarded', cell: ({ open }) => orUnknown(count, open) },
];

/** Topics with records that groups gave up. */
export default function DeadLettersPage() {
  const load = useLoad((signal) => get('/admin/dead-letters', {}, signal), [], { everyMs: 5_000 });
  const topics = load.value?.topics ?? [];
  const open = topics.reduce((sum, topic) => sum + (topic.open ?? 0), 0);
  return html`<${Page}>
    <${PageHead} title="Dead letters" about=${load.value ? `${topics.some((topic) => topic.open === null) ? 'An unknown number of open letters' : plural(open, 'open letter')} in ${plural(topics.length, 'topic')}` : ' '} />
    <${Loaded} from=${load} what="Counting the letters">${() => (topics.length === 0
      ? html`<${Empty} icon="check" title="No group has a topic for dead letters">Records that consumers reject, or that are delivered too often, go there. Share groups name theirs with
          <code>errors.deadletterqueue.topic.name</code>.<//>`
      : html`<${Table} label="Topics with dead letters" columns=${COLUMNS} rows=${topics} rowKey=${({ topic }) => topic} />`)}<//>
  <//>`;
}
