// A histogram of records over time. Dragging selects a time range; keyboard users enter the range in the filters.
import { useEffect, useRef, useState } from '../vendor/preact-hooks.js';
import { html } from '../lib/html.js';
import { compact, time } from '../lib/format.js';

const HEIGHT = 44;

/**
 * @param counts one for each bucket of `stepMs`, starting at `fromMs`
 * @param chosen [from, to] in milliseconds, either may be null
 * @param onChoose(from, to) receives bucket boundaries
 */
export function Timeline({ label, fromMs, stepMs, counts, chosen, onChoose }) {
  const box = useRef(null);
  const [drag, setDrag] = useState(null);
  const [at, setAt] = useState(null);
  const most = Math.max(1, ...counts);
  // A square-root scale keeps small buckets visible next to a spike.
  const heightOf = (count) => Math.max(1.5, Math.sqrt(count / most) * (HEIGHT - 2));
  const place = (event) => {
    const { left, width } = box.current.getBoundingClientRect();
    return Math.min(counts.length - 1, Math.max(0, Math.floor(((event.clientX - left) / width) * counts.length)));
  };
  const begin = (event) => {
    if (event.button) return;
    box.current.setPointerCapture(event.pointerId);
    setDrag([place(event), place(event)]);
  };
  const move = (event) => {
    setAt(place(event));
    if (drag) setDrag([drag[0], place(event)]);
  };
  const end = (event) => {
    if (!drag) return;
    const [first, last] = [Math.min(drag[0], place(event)), Math.max(drag[0], place(event))];
    setDrag(null);
    onChoose(fromMs + first * stepMs, fromMs + (last + 1) * stepMs);
  };
  useEffect(() => setDrag(null), [fromMs, stepMs]);

  const toMs = fromMs + stepMs * counts.length;
  const share = (ms, otherwise) => (ms === null ? otherwise : Math.min(1, Math.max(0, (ms - fromMs) / (toMs - fromMs)))) * counts.length;
  const range = drag ? [Math.min(...drag), Math.max(...drag) + 1] : chosen.some((ms) => ms !== null) ? [share(chosen[0], 0), share(chosen[1], 1)] : null;
  const all = counts.reduce((sum, count) => sum + count, 0);
  return html`<figure class="timeline">
    <svg ref=${box} viewBox="0 0 ${counts.length} ${HEIGHT}" height=${HEIGHT} preserveAspectRatio="none" role="img"
        aria-label="${label}: ${compact(all)} records from ${time(fromMs)} to ${time(toMs)}"
        onPointerDown=${begin} onPointerMove=${move} onPointerUp=${end} onPointerCancel=${() => setDrag(null)} onPointerLeave=${() => setAt(null)}>
      ${range && html`<rect class="chosen" x=${range[0]} width=${Math.max(0.2, range[1] - range[0])} y="0" height=${HEIGHT} />`}
      ${counts.map((count, index) => count > 0 && html`<rect key=${index} class=${index === at ? 'bar at' : 'bar'} x=${index + 0.1} width="0.8"
        y=${HEIGHT - heightOf(count)} height=${heightOf(count)} />`)}
    </svg>
    <figcaption><span>${time(fromMs)}</span>
      <span>${at !== null && at < counts.length ? `${compact(counts[at])} records at ${time(fromMs + at * stepMs)}` : ''}</span>
      <span>${time(toMs)}</span></figcaption>
  </figure>`;
}
