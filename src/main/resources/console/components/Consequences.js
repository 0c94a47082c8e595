// What comes of a change, as plans of the node tell it.
import { html } from '../lib/html.js';
import { brokerNames, bytes, count, perSecond, plural } from '../lib/format.js';
import { Icon } from './Icon.js';

const NAMED = 4;

const list = (names) => names.slice(0, NAMED).join(', ') + (names.length > NAMED ? ` and ${count(names.length - NAMED)} more` : '');

/** Records that go with a change of settings: [{topic, how, records, bytes}]. */
export function Losses({ losses = [], unanswered = [] }) {
  return html`
    ${losses.map(({ topic, how, records, bytes: size }) => html`<p class="loss" key=${topic + how}><${Icon} name="warning" /><span>${how === 'compact'
      ? html`Of <strong>${plural(records, 'record')}</strong> (${bytes(size)}) in ${topic} only the last of each key would stay.`
      : how === 'store' ? html`<strong>${plural(records, 'record')}</strong> (${bytes(size)}) of ${topic} are in the object store alone and would be deleted for good. With remote.log.copy.disable=true instead they stay.`
      : html`<strong>${plural(records, 'record')}</strong> (${bytes(size)}) of ${topic} are beyond it and would be deleted for good: within minutes, at the latest when their segment is full.`}</span></p>`)}
    ${unanswered.length > 0 && html`<p class="loss"><${Icon} name="warning" /><span>Broker ${list(unanswered)} did not say what it would lose.</span></p>`}`;
}

/** Who reads and writes a topic now. */
export function Use({ use }) {
  if (!use) return null;
  const { groups, producers, records_in_per_s: rate } = use;
  const active = groups.filter(({ members }) => members > 0);
  const writes = [producers > 0 && `${plural(producers, 'producer')} wrote to it in the last ten minutes`, rate > 0 && `${perSecond(rate).replace('/s', ' records/s')} come in`].filter(Boolean).join(', ');
  if (use.unanswered?.length) return html`<p class="loss"><${Icon} name="warning" /><span>${brokerNames(use.unanswered)} did not respond, so it is unknown who reads or writes the topic.${
    groups.length > 0 && ` Known groups: ${list(groups.map(({ group_id: id }) => id))}.`}</span></p>`;
  if (!groups.length && !writes) return html`<p class="quiet">Nobody reads it in a group, and nothing comes in at the moment.</p>`;
  return html`<p>${groups.length > 0 && html`${plural(groups.length, 'group')} ${groups.length === 1 ? 'has' : 'have'} positions in it${active.length > 0 && html`, <strong>${count(active.length)} with members now</strong>`}: ${list(groups.map(({ group_id: id }) => id))}. `}
    ${writes && `${writes.charAt(0).toUpperCase()}${writes.slice(1)}.`}</p>`;
}
