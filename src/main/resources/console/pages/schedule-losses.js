// The part of a deletion plan that concerns schedule topics.
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { plural } from '../lib/format.js';
import { Icon } from '../components/Icon.js';

/** Warns about the schedule topics in the deletion plans of their targets, unless they are deleted too. */
export function ScheduleLosses({ plans }) {
  const deleted = new Set(plans.map(({ topic }) => topic));
  const orphans = plans.flatMap(({ topic: target, schedule_topics: topics = [] }) => topics.filter((topic) => !deleted.has(topic)).map((topic) => ({ topic, target })));
  return orphans.length > 0 && html`<${Orphans} orphans=${orphans} />`;
}

function Orphans({ orphans }) {
  const known = useLoad((signal) => get('/admin/schedules', {}, signal), []);
  return orphans.map(({ topic, target }) => {
    const counted = known.value?.schedules.find((schedule) => schedule.topic === topic && schedule.complete);
    return html`<p class="loss" key=${topic}><${Icon} name="warning" /><span>Schedule topic ${topic} has <strong>${counted ? plural(counted.pending, 'pending record') : 'an unknown number of pending records'}</strong> for ${target}.${' '}
      Until ${target} is created again, new records are rejected, and due records go to ${topic}.dlq after the delivery timeout.</span></p>`;
  });
}
