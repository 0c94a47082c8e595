import { html } from '../lib/html.js';
import { get, patch, path } from '../lib/api.js';
import { useLoad } from '../lib/load.js';
import { Settings } from '../components/Settings.js';
import { Loaded } from '../components/states.js';

const FIRST = ['errors.deadletterqueue.topic.name', 'share.ordering'];
const OF_A_TYPE = /^(consumer|share|streams)\./;

/** The configs that apply to a group of this type, and any overrides. The DLQ and the key order come first. */
function relevant(configs, type) {
  const shown = configs.filter(({ name, source }) => !OF_A_TYPE.test(name) || name.startsWith(`${type.toLowerCase()}.`) || source === 'DYNAMIC_GROUP');
  return [...shown.filter(({ name }) => FIRST.includes(name)), ...shown.filter(({ name }) => !FIRST.includes(name))];
}

export function GroupConfigs({ name, type }) {
  const url = path`/admin/groups/${name}/configs`;
  const load = useLoad((signal) => get(url, {}, signal), [url]);
  return html`<${Loaded} from=${load} what="Loading configs">${({ configs }) => html`
    <${Settings} configs=${relevant(configs, type)} of="group ${name}" own="DYNAMIC_GROUP" needs=${{ group: 'ALTER_CONFIGS', of: name }} onDone=${load.reload}
      save=${(changes, query) => patch(url, { configs: changes }, query)} />`}<//>`;
}
