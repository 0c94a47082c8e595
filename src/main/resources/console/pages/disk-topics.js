import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get, path } from '../lib/api.js';
import { useCluster } from '../lib/live.js';
import { bytes, plural } from '../lib/format.js';
import { Menu } from '../components/Menu.js';
import { Table } from '../components/Table.js';
import { toast } from '../components/Toasts.js';
import { ChangeButton, Meter } from '../components/parts.js';
import { topicLink } from './links.js';
import { ReassignDialog } from './reassign.js';
import { DeleteTopicDialog, EmptyTopicDialog } from './topic-changes.js';
import { ConfigureTopicsDialog } from './topics-changes.js';

const SHOWN = 30;

/** The size of each topic in a log directory, largest first. */
function topicsOf(replicas) {
  const topics = new Map();
  for (const { topic, size_bytes: size } of replicas) {
    const of = topics.get(topic) ?? { topic, size: 0, logs: 0 };
    topics.set(topic, { topic, size: of.size + size, logs: of.logs + 1 });
  }
  return [...topics.values()].sort((one, other) => other.size - one.size);
}

/** Disk usage by topic, with actions that free up space. Each action shows a plan first. */
export function DiskTopics({ broker, place, replicas, onDone }) {
  const [dialog, setDialog] = useState(null);
  const several = useCluster((cluster) => cluster.brokers.length > 1);
  const topics = topicsOf(replicas);
  const all = Math.max(1, topics.reduce((sum, { size }) => sum + size, 0));
  const move = (topic) => get(path`/admin/topics/${topic}`).then(({ partitions }) => {
    const here = new Set(replicas.filter((each) => each.topic === topic).map(({ partition }) => partition));
    setDialog({ what: 'move', topic, partitions: partitions.filter(({ partition }) => here.has(partition)) });
  }, (failure) => toast(failure.message, { bad: true }));
  const columns = [
    { key: 'topic', title: 'Topic', cell: ({ topic }) => topicLink(topic) },
    { key: 'size', title: 'Size', number: true, width: '100px', cell: ({ size }) => bytes(size) },
    { key: 'share', title: 'Proportion', spare: true, width: '180px', cell: ({ topic, size }) => html`<${Meter} plain share=${size / all} label="Proportion used by ${topic}" />` },
    { key: 'room', title: 'Actions', hidden: true, width: '160px', cell: ({ topic }) => !topic.startsWith('__') && html`<${Menu} label="Free up space" aria-label="Free up space in ${topic}">${(close) => {
      const item = (label, needs, open) => html`<${ChangeButton} class="item" needs=${needs} onClick=${() => { close(); open(); }}>${label}<//>`;
      return html`
        ${item('Reduce retention', { topic: 'ALTER_CONFIGS', of: topic }, () => setDialog({ what: 'keep', topic }))}
        ${several && item('Reassign to other brokers', { cluster: 'ALTER' }, () => move(topic))}
        ${item('Delete records', { topic: 'DELETE', of: topic }, () => setDialog({ what: 'empty', topic }))}
        ${item('Delete topic', { topic: 'DELETE', of: topic }, () => setDialog({ what: 'delete', topic }))}`;
    }}<//>` },
  ];
  const { what, topic, partitions } = dialog ?? {};
  const given = { topic, onDone, onClose: () => setDialog(null) };
  return html`
    <${Table} bare label="Topics in ${place}" columns=${columns} rows=${topics.slice(0, SHOWN)} rowKey=${(each) => each.topic} />
    ${topics.length > SHOWN && html`<p class="inside quiet">and ${plural(topics.length - SHOWN, 'smaller topic')}</p>`}
    ${what === 'keep' && html`<${ConfigureTopicsDialog} topics=${[topic]} ...${given} />`}
    ${what === 'move' && html`<${ReassignDialog} partitions=${partitions} off=${broker} ...${given} />`}
    ${what === 'empty' && html`<${EmptyTopicDialog} ...${given} />`}
    ${what === 'delete' && html`<${DeleteTopicDialog} ...${given} />`}`;
}
