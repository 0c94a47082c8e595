import { useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { post } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { RECIPES, whoField, whoName } from '../lib/rules.js';
import { Field } from '../components/Field.js';
import { PlanDialog } from '../components/PlanDialog.js';
import { SuggestField } from '../components/SuggestField.js';
import { Additions, isGrave } from './access-effects.js';

/** Creates the ACLs of a template for a principal. */
export function RecipeDialog({ who = '', onDone, onClose }) {
  const [name, setName] = useState(whoField(who));
  const [chosen, setChosen] = useState(RECIPES[0].name);
  const [values, setValues] = useState({});
  const recipe = RECIPES.find((each) => each.name === chosen);
  const value = (field) => values[field.name] ?? '';
  const ready = name.trim() !== '' && recipe.fields.every((field) => field.optional || field.check || value(field).trim());
  const texts = Object.fromEntries(recipe.fields.map((field) => [field.name, value(field)]));
  const acls = ready ? recipe.rules(texts).map((rule) => ({ ...rule, principal: name.trim() })) : [];
  const change = (field) => (text) => setValues((before) => ({ ...before, [field.name]: text }));
  return html`<${PlanDialog} title=${who ? `Grant permissions to ${whoName(who)}` : 'Grant permissions'} action="Grant permissions" inputs=${acls} ready=${ready}
      run=${(dryRun) => post('/admin/acls', { acls }, { dry_run: dryRun })} worth=${(plan) => plan.added.length > 0}
      done=${(result) => `${plural(result.added.length, 'ACL')} created.`} onDone=${onDone} onClose=${onClose}
      confirm=${(plan) => (isGrave(plan) ? 'lock out' : '')} plan=${(plan) => html`<${Additions} plan=${plan} />`}>
    ${!who && html`<${SuggestField} list="users" label="Principal" name="who" value=${name} onInput=${setName} autofocus required hint="A username, or a principal such as Role:analyst or Group:ops." />`}
    <${Field} label="Template" kind="select" name="recipe" options=${RECIPES.map((each) => [each.name, each.label])} value=${chosen} onInput=${setChosen} autofocus=${Boolean(who)} />
    ${recipe.fields.map((field) => (field.check
      ? html`<label class="check" key=${field.name}><input type="checkbox" name=${field.name} checked=${value(field) !== ''} onChange=${(event) => change(field)(event.currentTarget.checked ? 'yes' : '')} />${field.check}</label>`
      : html`<${SuggestField} key=${recipe.name + field.name} list=${field.list} label=${field.label} name=${field.name} value=${value(field)} onInput=${change(field)}
          required=${!field.optional} hint=${field.hint} />`))}
  <//>`;
}
