// The first page: is the cluster healthy, what has it served in the last hour, and how are its nodes.

import { Feed, cluster } from './api.js';
import { chart, draw } from './chart.js';
import { h } from './dom.js';
import { counted, millis, names, short } from './format.js';
import { eventCard, mapCard, tableCard } from './nodes.js';
import { card, choice, missing, quiet, sign } from './parts.js';

/** @import {Overview, Page} from './api.js' */
/** @typedef {'requests-per-second' | 'errors-per-second' | 'p50-ms' | 'p99-ms'} Series */

/** @type {Feed<{'step-ms': number, 'first-ms': number | null} & Record<Series, (number | null)[]>>} */
const history = new Feed('history', 4500);

/** The steps of the last hour, by their ends. @type {Map<number, Record<Series, number | null>>} */
const steps = new Map();
const ends = () => [...steps.keys()].sort((a, b) => a - b);

/** Keeps what a node had counted before it was killed, which the node that answers next may not know. */
function remember() {
  const known = history.value;
  known?.['requests-per-second'].forEach((requests, i) => {
    const end = (known['first-ms'] ?? 0) + (i + 1) * known['step-ms'];
    if ((requests ?? -1) < (steps.get(end)?.['requests-per-second'] ?? -1)) return;
    const at = (/** @type {Series} */ series) => known[series][i] ?? null;
    steps.set(end, { 'requests-per-second': requests, 'errors-per-second': at('errors-per-second'), 'p50-ms': at('p50-ms'), 'p99-ms': at('p99-ms') });
  });
  const newest = ends().at(-1) ?? 0;
  for (const end of steps.keys()) if (end < newest - 3_600_000) steps.delete(end);
}

const MINUTES = new Map([['5 min', 5], ['15 min', 15], ['1 hour', 60]]);
const FINDINGS_SHOWN = 4;

/** Null until the reader chooses: the shortest that has all steps. @type {string | null} */
let chosen = null;
let filter = '';

function range() {
  const known = (ends().at(-1) ?? 0) - (ends()[0] ?? 0);
  return chosen ?? [...MINUTES].find(([, minutes]) => known <= minutes * 60_000)?.[0] ?? '1 hour';
}

/** Sets what stands in backticks as code. @param {string} text */
const prose = text => text.split('`').map((part, i) => (i % 2 ? h('code', {}, part) : part));

/** @param {Overview} now */
function health(now) {
  const tone = /** @type {const} */ ({ healthy: 'good', degraded: 'warning', unavailable: 'critical' })[now.status];
  const up = now.nodes.filter(node => node.reach === 'up').length;
  const title = {
    healthy: now.cluster ? 'The cluster is healthy' : 'The node is healthy',
    degraded: 'Serving, but something needs attention',
    unavailable: now['hears-majority'] ? 'Some keys are unavailable' : `${now.node} has no majority`,
  }[now.status];
  const items = now.findings.map(({ severity, what, advice }) =>
    h('li', {}, sign(severity), h('div', {}, h('b', {}, prose(`${what}.`)), advice && prose(` ${advice}`))));
  const rest = items.splice(FINDINGS_SHOWN);
  return h(`section.health.${tone}`, { 'data-key': 'health', 'aria-label': 'Health' }, sign(tone), h('div', {},
    h('h1', {}, title),
    h('p', {}, `${up} of ${counted(now.nodes.length, 'node')} up, ${counted(now.partitions, 'partition')}`),
    items.length > 0 && h('ul', {}, items),
    rest.length > 0 && h('details', {}, h('summary', {}, `${rest.length} more`), h('ul', {}, rest))));
}

/** @param {Overview} now */
function traffic(now) {
  const last = (/** @type {Series} */ series) => steps.get(ends().at(-1) ?? 0)?.[series];
  const plot = (/** @type {string} */ id, /** @type {string} */ title, /** @type {string} */ value, unit = '') =>
    h('div', {}, h('h3', {}, title), h('p.big', {}, value, h('small', {}, ` ${unit}`)), chart(id, `${title}, now ${value} ${unit}`));
  const silent = now.nodes.filter(node => node.reach === 'down' || !node.report).map(node => node.name);
  return card('Traffic',
    [silent.length > 0 && `now without ${names(silent)}`, choice('range', 'Time range', [...MINUTES.keys()], range())],
    h('div.plots', {},
      plot('requests', 'Requests', short(last('requests-per-second')), 'a second'),
      plot('latency', 'Latency', millis(last('p99-ms')), last('p50-ms') ? `p99, and ${millis(last('p50-ms'))} p50` : 'no requests'),
      plot('errors', 'Errors', short(last('errors-per-second')), 'a second')),
    errorKinds(now));
}

/** @param {Overview} now */
function errorKinds(now) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const [code, n] of now.nodes.flatMap(node => Object.entries(node.report?.errors ?? {}))) sums.set(code, n + (sums.get(code) ?? 0));
  const kinds = [...sums].sort(([, a], [, b]) => b - a).map(([code, n]) => `${code} ${short(n)}`);
  return kinds.length > 0 && quiet(`Errors since the nodes started: ${names(kinds)}.`);
}

/** @type {Page} */
export const overviewPage = {
  title: 'Overview',
  everyMs: 1000,
  load: () => history.load().then(remember),

  render() {
    const now = cluster.value;
    if (!now) return missing(cluster);
    return [health(now), h('div.columns', { 'data-key': 'map' }, mapCard(now), eventCard()), traffic(now), tableCard(now, filter)];
  },

  draw() {
    const end = (cluster.value?.['time-ms'] ?? Date.now()) / 1000;
    /** @type {[number, number]} */
    const shown = [end - 60 * (MINUTES.get(range()) ?? 60), end];
    const times = ends().map(ms => ms / 1000);
    const line = (/** @type {string} */ label, /** @type {Series} */ series, colour = 0) =>
      ({ label, values: ends().map(ms => steps.get(ms)?.[series] ?? null), colour });
    const scale = { range: shown, isFromZero: true, format: short };
    draw('requests', times, [line('requests', 'requests-per-second')], scale);
    draw('latency', times, [line('p50', 'p50-ms'), line('p99', 'p99-ms', 2)], { ...scale, format: millis });
    draw('errors', times, [line('errors', 'errors-per-second', 1)], scale);
  },

  act(action, value) {
    if (action === 'range') chosen = value;
    if (action === 'filter') filter = value;
  },
};
