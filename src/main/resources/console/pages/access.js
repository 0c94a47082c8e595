import { html } from '../lib/html.js';
import { partOf, useQuery } from '../lib/router.js';
import { Page } from '../components/Page.js';
import { PageHead, Tabs } from '../components/parts.js';
import { accessHref } from './links.js';
import { Quotas } from './access-quotas.js';
import { Roles } from './access-roles.js';
import { Rules } from './access-rules.js';
import { Tokens } from './access-tokens.js';
import { Users } from './access-users.js';
import { Why } from './access-why.js';

const PARTS = {
  users: ['Users', Users],
  tokens: ['API tokens', Tokens],
  roles: ['Roles', Roles],
  rules: ['ACLs', Rules],
  why: ['Effective permissions', Why],
  quotas: ['Quotas', Quotas],
};

/** Users, API tokens, roles, ACLs, effective permissions and quotas. Each tab renders its own header, because each has its own actions. */
export default function AccessPage() {
  const [{ tab: asked }] = useQuery();
  const tab = partOf(asked, Object.keys(PARTS));
  const [, Part] = PARTS[tab];
  return html`<${Page} fills>
    <${Part} key=${tab} head=${(about, actions) => html`<${PageHead} title="Access" about=${about}>${actions}<//>
      <${Tabs} current=${tab} href=${(each) => accessHref(each)} tabs=${Object.entries(PARTS).map(([name, [label]]) => [name, label])} />`} />
  <//>`;
}
