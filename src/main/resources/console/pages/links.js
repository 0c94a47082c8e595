// Links between pages.
import { html } from '../lib/html.js';
import { path, url } from '../lib/api.js';
import { Link } from '../lib/router.js';
import { Icon } from '../components/Icon.js';

export const topicHref = (topic) => path`/console/topics/${topic}`;
export const topicTabHref = (topic, tab) => url(topicHref(topic), { tab });
export const partitionHref = ({ topic, partition }) => path`/console/partitions/${topic}/${partition}`;
export const groupHref = (group) => path`/console/groups/${group}`;
export const brokerHref = (broker) => path`/console/brokers/${broker}`;
/** A tab of the Access page, such as the ACLs of a principal: accessHref('rules', { who: 'User:ann' }). */
export const accessHref = (tab, query = {}) => url('/console/access', { tab: tab === 'users' ? '' : tab, ...query });

export const messagesHref = (topic, query = {}) => url(path`/console/messages/${topic}`, query);

/** The Messages page with one record open. */
export const recordHref = ({ topic, partition }, offset) => messagesHref(topic, { at: `${partition}:${offset}`, partitions: partition, mode: 'oldest', from: `offset:${offset}` });
export const memberHref = (group, member) => url(groupHref(group), { tab: 'members', member });

export const topicLink = (topic) => html`<${Link} href=${topicHref(topic)} title=${topic}>${topic}<//>`;
export const partitionLink = (of, text = `${of.topic}-${of.partition}`) => html`<${Link} href=${partitionHref(of)} title="${of.topic}-${of.partition}">${text}<//>`;
export const messagesButton = (topic, query) => html`<${Link} class="button" href=${messagesHref(topic, query)}><${Icon} name="messages" />Messages<//>`;
export const groupLink = (group) => html`<${Link} href=${groupHref(group)} title=${group}>${group}<//>`;
export const brokerLink = (broker) => html`<${Link} href=${brokerHref(broker)}>Broker ${broker}<//>`;

/** The host of a group member, without Kafka's leading slash. */
export const hostOf = ({ host }) => host.replace(/^\/| \(HTTP, .*/gs, '');
/** The user of a member that is an HTTP consumer or a stream. The broker appends it to the address. */
export const httpUserOf = ({ host }) => host.match(/ \(HTTP, (?:User:)?(.*)\)$/s)?.[1];

/** A key. A text key links to a search for it, or for its prefix if the broker truncated it. */
export function keyLink({ key, key_base64: raw, key_truncated: cut }, messages) {
  if (key === null) return html`<code>base64 ${raw}${cut && '…'}</code>`;
  const search = cut ? { key } : { filter: `key_text == ${JSON.stringify(key)}` };
  return html`<${Link} href=${messages(search)} title="View messages with this key"><code>${key}${cut && '…'}</code><//>`;
}
