import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { get } from '../lib/api.js';
import { useAlerts } from '../lib/alerts.js';
import { useLoad } from '../lib/load.js';
import { duration, plural, time } from '../lib/format.js';
import { Link } from '../lib/router.js';
import { CopyButton, Panel } from '../components/parts.js';
import { partitionLink } from './links.js';
import { useNoQuorum } from '../lib/live.js';

const NAMED = 5;

/** Partitions with a copy on a broker, in one of their states. */
const useThose = (id, state) => useLoad((signal) => get('/admin/partitions', { broker: id, state, page_size: NAMED }, signal), [id, state], { everyMs: 5_000 }).value;

/** A broker that is away: since when, what hangs on it, and the ways to have it back. */
export function Trouble({ broker: { id, endpoints } }) {
  const { alerts = [], young = [] } = useAlerts().value ?? {};
  const since = [...alerts, ...young].find(({ alert, broker }) => alert === 'broker_not_active' && broker === id)?.since;
  const [way, setWay] = useState('start');
  const host = endpoints.find((each) => each.host)?.host;
  return html`<${Panel} title=${`Broker ${id} is away${since ? `, since ${time(since)} (${duration(Date.now() - since)})` : ''}`}>
    <div class="inside trouble">
      <section><h3>What depends on it</h3><${Hanging} id=${id} /></section>
      <section><h3>What to do</h3>
        <div class="choice" role="group" aria-label="What to do">
          ${[['start', 'Start it again'], ['replace', 'Its disk is lost'], ['remove', 'Remove it for good']].map(([name, label]) => html`<button type="button" key=${name} aria-pressed=${name === way ? 'true' : 'false'} onClick=${() => setWay(name)}>${label}</button>`)}
        </div>
        ${way === 'start' && html`<p>${host ? html`On <strong>${host}</strong>, start` : 'Start'} it as it was started before. It catches up by itself, and then leads again what it led.</p>
          <${Command} text="systemctl start millrace" /><p class="quiet">This is for the Debian package. The end of its log says why it stopped: <code>journalctl -u millrace</code>.</p>`}
        ${way === 'replace' && html`<${OnlyThere} id=${id} /><p>Start a broker of the same number with an empty data directory, on this machine or another one at the same address. It copies from the others what they have;
          what only the lost disk had is gone.</p><${Command} text="millrace start --node-id ${id} --cluster … --data …" /><p class="quiet">With the <code>--cluster</code>, the listeners and the ports that it had before.</p>`}
        ${way === 'remove' && html`<p>Have its copies made on other brokers with <em>Drain</em> above, then take it out of the cluster:</p><${Command} text="millrace node remove ${id}" />`}
      </section>
    </div><//>`;
}

/** What cannot be copied from anywhere comes first: its partitions stay offline until somebody gives the records up. */
function OnlyThere({ id }) {
  const offline = useThose(id, 'leaderless');
  if (!offline?.total) return null;
  return html`<p><strong>First, <em>Begin anew</em></strong> with what only this disk had: ${offline.partitions.map((each, index) => html`${index > 0 && ', '}${partitionLink(each)}`)}${
    offline.total > NAMED && html` and <${Link} href="/console/partitions?state=leaderless">${offline.total - NAMED} more<//>`}.
    The records are lost with the disk, but for those in an object store. The page of each partition lets it begin anew on another broker, or with an older copy, and it can be written at once.
    Before that, the broker refuses to start with an empty disk.</p><p><strong>Then</strong> replace the broker.</p>`;
}

const ADVICE = {
  metadata: 'Changes need a majority of the brokers. Start those that are away; this one is ready again by itself then.',
  registration: 'It gets ready by itself when it has read its logs and the controller has seen it. If that takes longer than a few minutes, look at the end of its log.',
  'log dir': 'See its log directories below. Repair the disk or the rights, then restart the broker.',
};
const PHASES = {
  STARTING: 'It is starting: it reads its logs and leads nothing yet. After a crash that may take minutes.',
  STOPPING: 'It is stopping: others lead what it led. Start it again when its work is done.',
};

/** Why a broker that is there is not ready, and what helps. Nothing while all is well. */
export function Unready({ broker: { id, state } }) {
  const health = useLoad((signal) => get('/admin/health', {}, signal), [], { everyMs: 5_000 }).value;
  const silent = state === 'ACTIVE' && health?.unanswered.includes(id);
  const reasons = health?.brokers.find(({ broker }) => broker === id)?.reasons.filter(({ good }) => !good) ?? [];
  const phase = PHASES[state];
  if (!silent && !reasons.length && !phase) return null;
  return html`<${Panel} title=${silent ? `Broker ${id} does not answer` : `Broker ${id} is not ready`}><div class="inside trouble"><section>
    ${silent && html`<p>It counts as running, but answers no questions about itself. It may hang, or be cut off from this node. If it stays so for a minute, restart it:</p><${Command} text="systemctl restart millrace" />`}
    ${phase && html`<p>${phase}</p>`}
    ${reasons.filter(({ name }) => !phase || name !== 'registration').map(({ name, detail }) => html`<div key=${name}><p><strong>${name}</strong>: ${detail}.</p><p class="quiet">${ADVICE[name] ?? 'The end of its log says more.'}</p></div>`)}
    <p class="quiet">Its log: <code>journalctl -u millrace</code></p></section></div><//>`;
}

const Command = ({ text }) => html`<div class="command"><code>${text}</code><${CopyButton} text=${text} what="The command" /></div>`;

function Hanging({ id }) {
  const offline = useThose(id, 'leaderless');
  const behind = useThose(id, 'under_replicated');
  if (useNoQuorum()) return html`<p>Unknown: without a quorum, leaders and ISRs are not updated.</p>`;
  if (!offline || !behind) return html`<p class="quiet">Looking …</p>`;
  const copies = behind.total - offline.partitions.filter((each) => each.under_replicated).length;
  if (!offline.total && !copies) return html`<p>Nothing: no partition misses it.</p>`;
  return html`<ul class="sentences">
    ${offline.total > 0 && html`<li><strong class="denies">${plural(offline.total, 'partition is', 'partitions are')} offline</strong> and can be neither written nor read:${' '}
      ${offline.partitions.map((each, index) => html`${index > 0 && ', '}${partitionLink(each)}`)}${offline.total > NAMED && html` and <${Link} href="/console/partitions?state=leaderless">${offline.total - NAMED} more<//>`}.</li>`}
    ${copies > 0 && html`<li><${Link} href="/console/partitions?state=under_replicated">${plural(copies, 'partition has', 'partitions have')}<//> one copy less. Clients go on; the next broker that is lost may stop them.</li>`}
  </ul>`;
}
