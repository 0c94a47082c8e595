// Copies text to the clipboard. The Clipboard API is available only over HTTPS and on localhost, so the fallback copies from a
// selected text area.
import { toast } from './Toasts.js';
import { bytes } from '../lib/format.js';

const SHORT = 60;

/** Copies a text or a promise of one. `what` names it in the notification. */
export async function copy(text, what = 'The text') {
  try {
    const whole = await text;
    if (navigator.clipboard && isSecureContext) await navigator.clipboard.writeText(whole);
    else copyBySelection(whole);
    toast(whole.length > SHORT ? `${what} was copied to the clipboard (${bytes(new Blob([whole]).size)}).` : `${what} was copied to the clipboard.`);
  } catch (failure) {
    toast(`${what} could not be copied: ${failure.message}`, { bad: true });
  }
}

function copyBySelection(text) {
  const field = document.createElement('textarea');
  field.value = text;
  field.readOnly = true;
  field.className = 'only-for-readers';
  // Append it to the open dialog, because nothing outside a modal dialog can have the focus.
  (document.querySelector('dialog[open]') ?? document.body).append(field);
  const focused = document.activeElement;
  field.select();
  const done = document.execCommand('copy');
  field.remove();
  focused?.focus?.({ preventScroll: true });
  if (!done) throw new Error('the browser denied clipboard access. Select the text and press Ctrl+C.');
}
