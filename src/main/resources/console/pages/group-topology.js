import { html } from '../lib/html.js';
import { plural } from '../lib/format.js';
import { topicLink } from './links.js';

const WIDTH = 210;
const APART = 60;
const HEIGHT = 30;
const LINE = 18;
const GAP = 14;

/** The column of each subtopology: to the right of every subtopology that writes to its input. */
function columnsOf(parts) {
  const writers = new Map();
  parts.forEach((part) => part.repartition_sinks.forEach((topic) => writers.set(topic, [...(writers.get(topic) ?? []), part])));
  const columns = new Map(parts.map((part) => [part, 1]));
  for (let round = 0; round < parts.length; round += 1) { // A path longer than the number of subtopologies is a cycle.
    parts.forEach((part) => part.repartition_sources.flatMap((topic) => writers.get(topic) ?? []).forEach((writer) => {
      if (writer !== part) columns.set(part, Math.max(columns.get(part), columns.get(writer) + 2));
    }));
  }
  return columns;
}

/** Positions the boxes for source topics, subtopologies and repartition topics, and the lines between them. */
export function layout(parts) {
  const columns = columnsOf(parts);
  const boxes = new Map();
  const place = (key, column, of) => boxes.has(key) || boxes.set(key, { key, column, lines: 0, ...of });
  parts.forEach((part) => {
    const column = columns.get(part);
    [...part.sources, ...part.repartition_sources].forEach((topic) => place(`topic ${topic}`, column - 1, { topic }));
    place(`part ${part.id}`, column, { part, lines: part.changelogs.length });
  });
  parts.forEach((part) => part.repartition_sinks.forEach((topic) => place(`topic ${topic}`, columns.get(part) + 1, { topic })));
  const filled = [];
  boxes.forEach((box) => {
    box.x = box.column * (WIDTH + APART);
    box.y = filled[box.column] ?? 0;
    box.height = HEIGHT + box.lines * LINE;
    filled[box.column] = box.y + box.height + GAP;
  });
  const lines = parts.flatMap((part) => [
    ...[...part.sources, ...part.repartition_sources].map((topic) => [`topic ${topic}`, `part ${part.id}`]),
    ...part.repartition_sinks.map((topic) => [`part ${part.id}`, `topic ${topic}`]),
  ]).map(([from, to]) => [boxes.get(from), boxes.get(to)]);
  const width = Math.max(...[...boxes.values()].map(({ x }) => x), 0) + WIDTH;
  return { boxes: [...boxes.values()], lines, width, height: Math.max(0, ...filled.filter(Boolean)) };
}

const middle = (box) => box.y + HEIGHT / 2;

function curve([from, to]) {
  const [x1, x2] = [from.x + WIDTH, to.x];
  const bend = Math.max(APART, Math.abs(x2 - x1)) / 2;
  return `M${x1} ${middle(from)} C${x1 + bend} ${middle(from)} ${x2 - bend} ${middle(to)} ${x2} ${middle(to)}`;
}

/** A diagram of a topology. Records flow from left to right. */
export function GroupTopology({ topology, tasks }) {
  const { boxes, lines, width, height } = layout(topology.parts);
  return html`<div class="topology" role="group" aria-label="Topology" tabindex="0"><div style=${`width:${width}px;height:${height}px`}>
    <svg width=${width} height=${height} aria-hidden="true">${lines.map((line) => html`<path d=${curve(line)} />`)}</svg>
    ${boxes.map(({ key, x, y, height: high, topic, part }) => html`<div key=${key} class=${part ? 'part' : 'topic'} style=${`left:${x}px;top:${y}px;width:${WIDTH}px;height:${high}px`}>
      ${part ? html`<strong>Subtopology ${part.id}</strong> <span class="quiet">${plural(tasks(part.id), 'task')}</span>
        ${part.changelogs.map((changelog) => html`<div class="quiet" title="State store changelog: ${changelog}">changelog ${topicLink(changelog)}</div>`)}` : topicLink(topic)}
    </div>`)}
  </div></div>`;
}
