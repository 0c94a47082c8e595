import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { useLoad } from '../lib/load.js';
import { useReadOnly } from '../lib/live.js';
import { Warnings } from './Consequences.js';
import { Dialog } from './Dialog.js';
import { Field } from './Field.js';
import { Loading, Problem, Waiting } from './states.js';
import { toast } from './Toasts.js';

const SETTLE_MS = 250;
const OUTGROWN = 'Nothing was deleted, because the records changed after the plan was shown.';

/** The query of a dry run, or of the change that follows it. The broker rejects the change if it would affect other objects than the plan that is shown. */
export const planned = (dryRun, shown) => ({ dry_run: dryRun, plan_id: shown?.plan_id });

/** Debounces a text. */
function useSettled(text) {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return settled;
}

/**
 * Confirms a change: shows the broker's dry-run plan, then applies it.
 *
 * @param run `run(true)` returns the plan, and `run(false, plan)` applies the plan that is shown
 * @param plan renders the response to the dry run
 * @param worth whether a plan changes anything
 * @param confirm the name to type before an irreversible change, or a function of the plan that returns it; empty for none
 * @param done the success message
 * @param grew for a deletion that cannot spare later records: `grew(shown, now)` compares the confirmed plan with a new one. If it is true, the dialog
 *     shows the current plan, and the second confirmation includes later records, so that a busy topic can be deleted
 * @param inputs what `run` depends on; the plan is requested again when it changes
 */
export function PlanDialog({
  title, action, run, plan, worth = () => true, confirm = '', danger = false, done, onDone, onClose, inputs = [], ready = true, wide = false, grew, children,
}) {
  const [typed, setTyped] = useState('');
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState(null);
  const readOnly = useReadOnly();
  const wanted = JSON.stringify(inputs);
  const settled = useSettled(wanted);
  const [outgrown, setOutgrown] = useState(false);
  const load = useLoad(() => (ready ? run(true) : Promise.resolve(null)), [ready, settled, outgrown]);
  const answered = ready && settled === wanted && !load.loading && !load.error && load.value && worth(load.value);
  const name = typeof confirm === 'string' ? confirm : load.value ? confirm(load.value) : '';
  const dangerous = danger || Boolean(name);
  const may = answered && !busy && !readOnly && typed === name;

  // The result is reported even if the user has closed the dialog.
  const open = useRef(true);
  useEffect(() => () => { open.current = false; }, []);

  const carryOut = async () => {
    if (!may) return;
    setBusy(true);
    setFailure(null);
    try {
      if (grew && !outgrown && grew(load.value, await run(true, load.value))) {
        if (!open.current) throw new Error(OUTGROWN);
        setOutgrown(true);
        setTyped('');
        setBusy(false);
        return;
      }
      const result = await run(false, load.value);
      toast(typeof done === 'function' ? done(result) : done);
      onDone?.(result);
      if (open.current) onClose();
    } catch (error) {
      if (!open.current) toast(`${title}: ${error.message}`, { bad: true });
      setFailure(error);
      setBusy(false);
    }
  };

  const footer = html`
    ${readOnly && html`<span class="push quiet">${readOnly}</span>`}
    ${busy && html`<${Waiting} what="Applying the change. It continues if you close this dialog." />`}
    ${!busy && ready && load.loading && load.value && html`<${Waiting} what="Loading the plan" />`}
    <button type="button" onClick=${onClose}>${busy ? 'Close' : 'Cancel'}</button>
    <button type="submit" class="primary ${dangerous ? 'danger' : ''}" disabled=${!may}>${busy ? 'Applying …' : action}</button>`;
  return html`<${Dialog} wide=${wide} title=${title} onClose=${onClose} onSubmit=${carryOut} footer=${footer}>
    ${children}
    ${ready && load.error && html`<${Problem} error=${load.error} />`}
    ${ready && load.loading && !load.value && html`<${Loading} what="Loading the plan" />`}
    ${ready && !load.error && load.value && html`<div class="plan ${dangerous ? 'danger' : ''}" aria-live="polite">${plan(load.value)}</div>`}
    ${outgrown && html`<${Warnings} warnings=${[`${OUTGROWN} This is the current plan. If you confirm it, records that arrive from now on are deleted too.`]} />`}
    ${name && html`<${Field} label=${html`To confirm, type <code>${name}</code>`} value=${typed} onInput=${setTyped} autofocus=${typeof confirm === 'string'} name="confirm" />`}
    ${failure && html`<${Problem} error=${failure} />`}
  <//>`;
}
