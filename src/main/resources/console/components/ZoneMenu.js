import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useStore } from '../lib/store.js';
import { chooseZone, zone, zoneName, zones } from '../lib/zone.js';
import { Menu } from './Menu.js';

const SHOWN = 12;
const OWN = Intl.DateTimeFormat().resolvedOptions().timeZone;

const short = (name) => name.split('/').at(-1).replaceAll('_', ' ');

/** Selects the time zone for all timestamps. */
export function ZoneMenu() {
  useStore(zone);
  const [wanted, setWanted] = useState('');
  const chosen = zoneName();
  const found = wanted ? zones().filter((name) => name.toLowerCase().replaceAll('_', ' ').includes(wanted.toLowerCase())).slice(0, SHOWN) : [...new Set([OWN, 'UTC', chosen])];
  return html`<${Menu} name="spare" label=${short(chosen)} icon="clock" title="Time zone: ${chosen}" class="plain" aria-label="Time zone: ${chosen}. Change time zone">${(close) => html`
    <input type="text" aria-label="Search time zones" placeholder="Search time zones" value=${wanted} autocomplete="off" onInput=${(event) => setWanted(event.currentTarget.value)} />
    ${found.map((name) => html`<button type="button" key=${name} class="item" aria-pressed=${name === chosen ? 'true' : 'false'}
      onClick=${() => { chooseZone(name); setWanted(''); close(); }}>${name}${name === OWN && html`<small>browser default</small>`}</button>`)}
    ${found.length === 0 && html`<p class="quiet">No matching time zones.</p>`}`}<//>`;
}
