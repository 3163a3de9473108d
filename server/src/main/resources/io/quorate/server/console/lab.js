// The lab of `quorate dev --chaos`: faults at a click, and what a client at each node notices.

import { Feed, Refusal, ask } from './api.js';
import { chart, draw } from './chart.js';
import { h } from './dom.js';
import { count, millis, names } from './format.js';
import { badge, card, missing, quiet } from './parts.js';

/** @import {Page} from './api.js' */
/** @import {Tone} from './parts.js' */
/**
 * @typedef {{node: string, outcomes: string, values: (number | null)[], 'latency-ms': number, error: string}} Probe
 * @typedef {{name: string, process: 'running' | 'paused' | 'killed', cut: boolean, slow: boolean}} LabNode
 * @typedef {{name: string, options: string[], probes: Probe[]}} LabTable
 * @typedef {{ready: boolean, trouble: string, faults: string[], 'round-ms': number, 'last-ms': number,
 *   nodes: LabNode[], tables: LabTable[]}} Lab
 */

/** @type {Feed<Lab>} */
const feed = new Feed('lab');

/** By the letter of an outcome. The height of a mark tells it, too. @type {Record<string, [Tone, string, number]>} */
const OUTCOMES = {
  a: ['good', 'answers', 18], r: ['critical', 'refuses', 9], u: ['critical', 'cannot confirm', 9], w: ['warning', 'waits', 5], x: ['critical', 'no connection', 2],
};

let refusal = '';

/** @param {LabNode} node */
function controls(node) {
  const runs = node.process === 'running';
  const faults = [!runs && node.process, node.cut && 'cut off', node.slow && 'slow'].filter(Boolean).join(', ');
  // Not `disabled`, which would take the focus from a button that was just pressed.
  const button = (/** @type {string} */ action, /** @type {string} */ label, /** @type {boolean} */ isOn) =>
    h('button', { 'data-action': 'lab', value: `${action} ${node.name}`, 'aria-label': `${label} ${node.name}`, 'aria-disabled': `${!isOn}` }, label);
  const tone = !faults ? 'good' : runs && !node.cut ? 'warning' : 'critical';
  return h(`li.machine.${tone}`, {},
    h('div.head', {}, h('b', {}, node.name), badge(tone, faults || 'running')),
    h('div.buttons', {},
      button('kill', 'Kill', node.process !== 'killed'), button('pause', 'Pause', runs), button('cut', 'Cut off', !node.cut),
      button('slow', 'Slow down', !node.slow), button('heal', 'Heal', faults !== '')));
}

/** @param {string} outcomes */
function strip(outcomes) {
  return h('svg.strip', { viewBox: `0 0 ${6 * outcomes.length} 18`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    [...outcomes].map((letter, i) => {
      const [tone, , height] = OUTCOMES[letter] ?? ['unknown', '', 1];
      return h(`rect.${tone}`, { x: 6 * i, y: 18 - height, width: 4.5, height });
    }));
}

/** @param {Probe} probe */
function probeRow(probe) {
  const [tone, words] = OUTCOMES[probe.outcomes.at(-1) ?? ''] ?? ['notice', 'starts'];
  return h('li.probe', {}, h('b', {}, probe.node), badge(tone, words), strip(probe.outcomes),
    h('small', {}, tone === 'good' ? `in ${millis(probe['latency-ms'])}` : probe.error));
}

/** What the nodes have read in the last round in which most have. @param {LabTable} table */
function verdict({ name, probes }) {
  const readers = [-1, -2, -3]
    .map(round => probes.map(probe => ({ node: probe.node, value: probe.values.at(round) ?? -1 })).filter(each => each.value >= 0))
    .reduce((best, next) => (next.length > best.length ? next : best));
  if (readers.length === 0) return badge('critical', 'No node takes writes');
  const who = (/** @type {typeof readers} */ some) => `${names(some.map(each => each.node))} ${some.length === 1 ? 'reads' : 'read'}`;
  const groups = [...Map.groupBy(readers, each => each.value)];
  // Linearizable reads differ only if a write falls between them.
  if (groups.length > 1 && name !== 'lab-strong') {
    return badge('warning', `Diverged: ${groups.map(([value, some]) => `${who(some)} ${count(value)}`).join('; ')}`);
  }
  const value = count(Math.max(...readers.map(each => each.value)));
  return readers.length === probes.length ? badge('good', `All nodes agree on ${value}`) : badge('notice', `Only ${who(readers)} ${value}`);
}

/** @param {LabTable} table */
function tableCard(table) {
  const isStrong = table.name === 'lab-strong';
  return card(isStrong ? 'Strong table' : 'Available table', table.options.map(option => h('span.option', {}, option)),
    quiet(isStrong
      ? 'A write needs a majority. A node without one refuses it, or cannot confirm it, so no two nodes ever disagree.'
      : 'Every node takes writes. Nodes that are cut off drift apart, and add up their counts when they meet again.'),
    h('ul.probes', {}, table.probes.map(probeRow)),
    h('div.head', {}, h('h3', {}, `${table.name}:count`), verdict(table)),
    chart(table.name, 'The value that each node has read in the last 30 seconds'));
}

/** @type {Page} */
export const labPage = {
  title: 'Lab',
  everyMs: 500,
  load: () => feed.load(),

  render() {
    const lab = feed.value;
    if (!lab) return missing(feed);
    const trouble = refusal || lab.trouble;
    return [
      h('div.bar', { 'data-key': 'bar' }, h('h1', {}, 'Lab'),
        quiet('A client at each node adds one to two counters, twice a second. Break something, and watch.')),
      card('Faults', [lab.faults.join('; '), h('button.main', { 'data-action': 'lab', value: 'heal' }, 'Heal all')],
        h('ul.machines', {}, lab.nodes.map(controls)),
        h('p', { role: 'status' }, trouble && badge('warning', trouble))),
      lab.ready ? h('div.columns.even', { 'data-key': 'tables' }, lab.tables.map(tableCard)) : quiet('Creating the two tables…'),
    ];
  },

  draw() {
    const lab = feed.value;
    for (const { name, probes } of lab?.tables ?? []) {
      const rounds = probes[0]?.values ?? [];
      const times = rounds.map((_, i) => ((lab?.['last-ms'] ?? 0) - (rounds.length - 1 - i) * (lab?.['round-ms'] ?? 0)) / 1000);
      draw(name, times, probes.map((probe, colour) => ({ label: probe.node, values: probe.values, colour })),
        { range: [times[0] ?? 0, times.at(-1) ?? 0], format: count, isFromZero: false });
    }
  },

  async act(_, action) {
    refusal = '';
    // Without an answer, the action has hit the node that passed it on.
    await ask('lab', action).catch(failure => {
      if (failure instanceof Refusal) refusal = failure.message;
    });
  },
};
