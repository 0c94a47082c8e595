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
import { REPORTED, ReportAge } from '../components/ReportAge.js';

const NAMED = 5;

/** The partitions in a given state that have a replica on a broker. */
const useThose = (id, state) => useLoad((signal) => get('/admin/partitions', { broker: id, state, page_size: NAMED }, signal), [id, state], { everyMs: 5_000 }).value;

/** A broker that is down or cut off: for how long, the affected partitions, and the recovery options. */
export function Trouble({ broker: { id, endpoints, state: registered } }) {
  const { alerts = [], pending = [] } = useAlerts().value ?? {};
  const since = [...alerts, ...pending].find(({ name, broker }) => name === 'broker_not_active' && broker === id)?.since;
  const [way, setWay] = useState('start');
  const host = endpoints.find((each) => each.host)?.host;
  const links = alerts.filter(({ name }) => name === 'broker_link_broken');
  const state = links.length ? 'unavailable' : 'down';
  return html`<${Panel} title=${`Broker ${id} ${since ? `has been ${state} since ${time(since)} (${duration(Date.now() - since)})` : `is ${state}`}`}>
    <div class="inside trouble">
      ${links.length > 0 && html`<section><h3>Broken links</h3>${links.map(({ broker, message }) => html`<p key=${broker}>${message}</p>`)}</section>`}
      <section><h3>Impact</h3><${Impact} id=${id} fenced=${registered === 'FENCED'} /></section>
      <section><h3>Recovery</h3>
        <div class="choice" role="group" aria-label="Recovery options">
          ${[['start', 'Restart'], ['replace', 'Replace a lost disk'], ['remove', 'Remove permanently']].map(([name, label]) => html`<button type="button" key=${name} aria-pressed=${name === way ? 'true' : 'false'} onClick=${() => setWay(name)}>${label}</button>`)}
        </div>
        ${way === 'start' && html`<p>${host ? html`On <strong>${host}</strong>, start` : 'Start'} the broker with its previous configuration. It catches up automatically and then regains leadership of its partitions.</p>
          <${Command} text="systemctl start millrace" /><p class="quiet">This command applies to the Debian package. To find out why the broker stopped, check the end of its log: <code>journalctl -u millrace</code>.
            If it is running, <code>millrace cluster status</code> shows which of its ports the other brokers cannot reach.</p>`}
        ${way === 'replace' && html`<${OnlyThere} id=${id} /><p>Start a broker with the same node ID and an empty data directory, on the same machine or on another one with the same address. It replicates its partitions from the other brokers.
          Records that existed only on the lost disk cannot be recovered.</p><${Command} text="millrace start --node-id ${id} --cluster … --data …" /><p class="quiet">Use the same <code>--cluster</code> value, listeners and ports as before.</p>`}
        ${way === 'remove' && html`<p>Choose <em>Drain</em> above to reassign its replicas to other brokers. Then remove it from the cluster:</p><${Command} text="millrace broker remove ${id}" />`}
      </section>
    </div><//>`;
}

/** Partitions without another usable replica come first. They stay offline until an operator accepts the data loss. */
function OnlyThere({ id }) {
  const offline = useThose(id, 'leaderless');
  if (!offline?.total) return null;
  return html`<p><strong>First, recover the offline partitions</strong> whose records were only on this disk: <${Named} list=${offline} state="leaderless" />.
    Their records are lost, except for those in tiered storage. On each partition's page, recreate it empty on another broker or elect an out-of-sync replica. It then accepts writes immediately.
    Until you do this, a broker that has the only replica of a partition does not start with an empty disk.</p><p><strong>Then</strong> replace the broker.</p>`;
}

const ADVICE = {
  metadata: 'Metadata changes require a majority of the brokers. Start the brokers that are down, and this broker becomes ready automatically.',
  registration: 'The broker becomes ready after it has loaded its logs and registered with the controller. If that takes more than a few minutes, check the broker log.',
  'log dir': 'Check the log directories below. Repair the disk or fix the file permissions, then restart the broker.',
};
const PHASES = {
  STARTING: 'The broker is starting. It is loading its logs and does not lead any partitions yet. After a crash, this can take minutes.',
  STOPPING: 'The broker is shutting down, and other brokers take over leadership of its partitions. Start it again when the shutdown is complete.',
};

/** Why a running broker is not ready, and what to do. Renders nothing for a healthy broker. */
export function Unready({ broker: { id, state } }) {
  const health = useLoad((signal) => get('/admin/health', REPORTED, signal), [], { everyMs: 5_000 }).value;
  const silent = state === 'ACTIVE' && health?.unresponsive_brokers.includes(id);
  const reasons = health?.brokers.find(({ broker }) => broker === id)?.reasons.filter(({ healthy }) => !healthy) ?? [];
  const phase = PHASES[state];
  if (!silent && !reasons.length && !phase) return null;
  return html`<${Panel} title=${silent ? `Broker ${id} is not responding` : `Broker ${id} is not ready`}><div class="inside trouble"><section>
    ${silent && html`<p>The broker is registered as active, but does not respond to status requests. It may be hung, or partitioned from the broker that serves this console. If this lasts for a minute, restart it:</p><${Command} text="systemctl restart millrace" />`}
    ${phase && html`<p>${phase}</p>`}
    ${reasons.filter(({ name }) => !phase || name !== 'registration').map(({ name, detail }) => html`<div key=${name}><p><strong>${name}</strong>: ${detail}.</p><p class="quiet">${ADVICE[name] ?? 'Check the broker log for details.'}</p></div>`)}
    <p class="quiet">Broker log: <code>journalctl -u millrace</code></p><${ReportAge} of=${health?.brokers.filter(({ broker }) => broker === id)} /></section></div><//>`;
}

/** Why a broker was removed from the ISRs. */
export const Demoted = ({ broker: { id, demotion } }) => html`<${Panel} title=${`Broker ${id} is demoted`}><div class="inside trouble"><section>
  <p>${demotion}</p><p class="quiet">It has left every ISR that can spare it, and rejoins automatically once it is healthy.</p></section></div><//>`;

const Command = ({ text }) => html`<div class="command"><code>${text}</code><${CopyButton} text=${text} what="The command" /></div>`;

/** The first partitions of a list, and a link to the others. */
const Named = ({ list: { partitions, total }, state }) => html`${partitions.map((each, index) => html`${index > 0 && ', '}${partitionLink(each)}`)}${
  total > NAMED && html` and <${Link} href="/console/partitions?state=${state}">${total - NAMED} more<//>`}`;

function Impact({ id, fenced }) {
  const offline = useThose(id, 'leaderless');
  const rejecting = useThose(id, 'under_min_isr');
  const behind = useThose(id, 'under_replicated');
  if (useNoQuorum()) return html`<p>Unknown: without a quorum, leaders and ISRs are not updated.</p>`;
  if (!fenced) return html`<p>Unknown: leaders and ISRs are updated when the controller has fenced the broker.</p>`;
  if (!offline || !rejecting || !behind) return html`<p class="quiet">Loading …</p>`;
  if (!offline.total && !behind.total) return html`<p>No partitions are affected.</p>`;
  return html`<ul class="sentences">
    ${offline.total > 0 && html`<li><strong class="denies">${plural(offline.total, 'partition is', 'partitions are')} offline</strong> and unavailable to producers and consumers: <${Named} list=${offline} state="leaderless" />.</li>`}
    ${rejecting.total > 0 && html`<li><strong class="denies">${plural(rejecting.total, 'partition rejects', 'partitions reject')} acks=all writes</strong>, because the ISR is smaller than min.insync.replicas: <${Named} list=${rejecting} state="under_min_isr" />.</li>`}
    ${behind.total > 0 && html`<li><${Link} href="/console/partitions?state=under_replicated">${plural(behind.total, 'partition is', 'partitions are')}<//> under-replicated.
      ${!offline.total && !rejecting.total && ' Clients can continue, but another broker failure could interrupt them.'}</li>`}
  </ul>`;
}
