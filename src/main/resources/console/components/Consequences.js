// The effects of a change, as reported by the broker's dry run.
import { html } from '../lib/html.js';
import { brokerNames, count, perSecond, plural } from '../lib/format.js';
import { Icon } from './Icon.js';

const NAMED = 4;

const list = (names) => names.slice(0, NAMED).join(', ') + (names.length > NAMED ? ` and ${count(names.length - NAMED)} more` : '');

/** A number of records that the broker has counted or estimated. */
export const recordCount = (records, estimated) => `${estimated ? 'about ' : ''}${plural(records, 'record')}`;

/** Records that a config change would delete. */
export function Losses({ losses = [], unresponsive = [] }) {
  return html`
    <${Warnings} warnings=${losses.map(({ description }) => description)} />
    ${unresponsive.length > 0 && html`<p class="loss"><${Icon} name="warning" /><span>Broker ${list(unresponsive)} did not report which records will be deleted.</span></p>`}`;
}

/** Warnings about a change that is valid. */
export const Warnings = ({ warnings = [] }) => warnings.map((warning) => html`<p class="loss" key=${warning}><${Icon} name="warning" /><span>${warning}</span></p>`);

/** The current consumers and producers of a topic. */
export function Use({ use }) {
  if (!use) return null;
  const { groups, producers, records_in_per_s: rate } = use;
  const active = groups.filter(({ members }) => members > 0);
  const writes = [producers > 0 && `${plural(producers, 'producer')} wrote to the topic in the last 10 minutes`, rate > 0 && `the incoming rate is ${perSecond(rate).replace('/s', ' records/s')}`].filter(Boolean).join(', ');
  if (use.unresponsive_brokers?.length) return html`<p class="loss"><${Icon} name="warning" /><span>${brokerNames(use.unresponsive_brokers)} did not respond, so the consumers and producers of the topic are unknown.${
    groups.length > 0 && ` Known groups: ${list(groups.map(({ group_id: id }) => id))}.`}</span></p>`;
  if (!groups.length && !writes) return html`<p class="quiet">No group consumes from the topic, and it has no incoming traffic.</p>`;
  return html`<p>${groups.length > 0 && html`${plural(groups.length, 'group')} ${groups.length === 1 ? 'has' : 'have'} committed offsets for the topic${active.length > 0 && html`, <strong>${count(active.length)} with active members</strong>`}: ${list(groups.map(({ group_id: id }) => id))}. `}
    ${writes && `${writes.charAt(0).toUpperCase()}${writes.slice(1)}.`}</p>`;
}

/** What depends on the topics of some plans. If the topics are `deleted`, it adds what happens to each dependent. */
export function Dependents({ plans, deleted = false }) {
  const topics = new Set(plans.map(({ topic }) => topic));
  const hasOwnPlan = ({ kind, topic, name }) => kind === 'schedule' && name !== topic && topics.has(name);
  return plans.flatMap(({ dependents = [] }) => dependents).filter((dependent) => !hasOwnPlan(dependent)).map(({ description, effect }) => (deleted
    ? html`<p class="loss"><${Icon} name="warning" /><span>${description} ${effect}</span></p>`
    : html`<p>${description}</p>`));
}
