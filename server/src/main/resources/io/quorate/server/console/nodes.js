// The nodes on the overview: by region and zone, in a table, and what has happened to them.

import { cluster } from './api.js';
import { h } from './dom.js';
import { byName, bytes, clock, count, counted, millis, percent, short, span } from './format.js';
import { badge, card, quiet, sign, table } from './parts.js';

/** @import {Member, Overview, Report} from './api.js' */
/** @import {Tone} from './parts.js' */

const EVENTS_MAX = 200;
const EVENTS_SHOWN = 6;

/** Nodes up to which each has a word beside its sign, and no filter is needed. */
const FEW = 12;

/** Age from which the figures of a node are called old. */
const STALE_MS = 8000;

/** The newest first. @type {{ms: number, tone: Tone, words: string}[]} */
const events = [];

/** @type {Map<string, {words: string, ms: number}>} */
const seen = new Map();

/** The last report of each node, and when it was made. @type {Map<string, {report: Report, ms: number}>} */
const reports = new Map();

/** @type {Overview['status'] | null} */
let seenStatus = null;

/** The times of the last look: by the clock of the node, and by that of this page. */
const looked = { nodeMs: 0, ms: 0 };

/** Reports of each node over about the last ten seconds, the oldest first. @type {Map<string, Report[]>} */
const recent = new Map();

/** Takes the events that the node has kept, unless this page has seen them itself. @param {Overview} now */
function catchUp(now) {
  const wasAway = Date.now() - looked.ms > STALE_MS;
  const missed = now.events.filter(each => each['time-ms'] > looked.nodeMs && (wasAway || each.about === 'alarm'));
  events.unshift(...missed.map(each => ({ ms: each['time-ms'], tone: each.tone, words: each.what })));
  if (missed.some(each => each.about === 'member')) {
    seen.clear();
    seenStatus = null;
  }
  Object.assign(looked, { nodeMs: now['time-ms'], ms: Date.now() });
}

/** The part of the last seconds that a sum of milliseconds has grown by. @param {string} name @param {'cpu-ms' | 'gc-pause-ms'} sum */
function share(name, sum) {
  const all = recent.get(name) ?? [];
  const [first, last] = [all.length > 1 ? all[0] : undefined, all.at(-1)];
  const total = last?.[sum];
  return last && typeof total === 'number' ? (total - (first?.[sum] ?? 0)) / (last['up-ms'] - (first?.['up-ms'] ?? 0)) : null;
}

/** @param {Member} node @returns {{tone: Tone, words: string}} */
function stateOf(node) {
  if (cluster.error && !cluster.isBug && node.name === cluster.value?.node) return { tone: 'critical', words: 'down' };
  if (node.reach === 'down') {
    if (!cluster.value?.['hears-majority']) return { tone: 'critical', words: 'not heard' };
    return { tone: 'critical', words: node.condition === 'dead' ? 'dead' : 'down' };
  }
  if (node.condition !== 'fit') return { tone: node.condition === 'maintenance' ? 'notice' : 'warning', words: node.condition };
  if (node.report && !node.report.ready) return { tone: 'notice', words: 'catching up' };
  return node.state === 'member' ? { tone: 'good', words: 'up' } : { tone: 'notice', words: node.state };
}

/** Notes the changes since the last look. */
export function watch() {
  const now = cluster.value;
  if (!now) return;
  catchUp(now);
  const ms = Date.now();
  const note = (/** @type {Tone} */ tone, /** @type {string} */ words) => events.unshift({ ms, tone, words });
  for (const node of now.nodes) {
    // The node that answers now may never have asked one that is down.
    const last = reports.get(node.name);
    if (!node.report && last) node.report = { ...last.report, 'age-ms': ms - last.ms };
    else if (node.report && !cluster.error) reports.set(node.name, { report: node.report, ms: ms - node.report['age-ms'] });
    const { report } = node;
    if (report) recent.set(node.name, [...(recent.get(node.name) ?? []).filter(its => its['up-ms'] < report['up-ms']).slice(-5), report]);
    const { tone, words } = stateOf(node);
    const before = seen.get(node.name);
    if (before?.words === words) continue;
    const wasAway = before && ['down', 'dead', 'not heard'].includes(before.words) && tone !== 'critical';
    if (wasAway) note(tone, `${node.name} is back after ${span(ms - before.ms)}${words === 'up' ? '' : `, ${words}`}`);
    else if (before) note(tone, `${node.name} is ${words}`);
    else if (seenStatus) note('notice', `${node.name} has joined`);
    seen.set(node.name, { words, ms: ms - (before || node.reach === 'up' ? 0 : (node['since-ms'] ?? 0)) });
  }
  for (const name of seen.keys()) {
    if (!now.nodes.some(node => node.name === name) && seen.delete(name)) note('notice', `${name} was removed`);
  }
  if (seenStatus && seenStatus !== now.status && now.status === 'healthy') note('good', 'the cluster is healthy again');
  seenStatus = now.status;
  events.length = Math.min(events.length, EVENTS_MAX);
}

export function eventCard() {
  const items = events.map(({ ms, tone, words }) =>
    h('li', {}, h('time', { title: new Date(ms).toLocaleString('en-GB') }, clock(ms)), sign(tone), words));
  const rest = items.splice(EVENTS_SHOWN);
  return card('Events', `since ${cluster.value?.node} started`,
    items.length === 0 ? quiet('Nothing has changed.') : h('ol.events', {}, items),
    rest.length > 0 && h('details', {}, h('summary', {}, `${rest.length} more`), h('ol.events', {}, rest)));
}

/** @param {Member[]} nodes @param {(node: Member) => string} by */
const grouped = (nodes, by) => [...Map.groupBy(nodes, by)].sort(([a], [b]) => byName(a, b));

/** @param {Overview} now */
export function mapCard(now) {
  const isFew = now.nodes.length <= FEW;
  const chip = (/** @type {Member} */ node) => {
    const { tone, words } = stateOf(node);
    return h(`li.chip.${tone}`, { title: `${node.name}: ${words}` }, sign(tone), h('b', {}, node.name),
      h(isFew || tone !== 'good' ? 'span' : 'span.hidden', {}, words),
      isFew && h('small', {}, `leads ${count(node.leads)} of ${count(now.partitions)}`));
  };
  const regions = grouped(now.nodes.toSorted((a, b) => byName(a.name, b.name)), node => node.region);
  return card('Regions and zones', now.controller && `controller: ${now.controller}`,
    h(`div.regions.${isFew ? 'few' : 'many'}`, {}, regions.map(([region, nodes]) => h('div.region', {},
      (region || regions.length > 1) && h('h3', {}, region || 'no region'),
      h('div.zones', {}, grouped(nodes, node => node.zone).map(([zone, its]) =>
        h('div.zone', {}, h('h4', {}, `zone ${zone}`), h('ul', {}, its.map(chip)))))))));
}

/** @param {Member} node */
function row(node) {
  const { tone, words } = stateOf(node);
  const report = node.report;
  const isOld = !report || report['age-ms'] > STALE_MS || node.reach === 'down';
  const offset = node['clock-offset-ms'];
  return [
    h('b', {}, node.name),
    [badge(tone, words), h('small', {}, node.reach === 'down' ? ` for ${span(node['since-ms'])}` : '')],
    [node.region, node.zone].filter(Boolean).join(' / '),
    [report?.version ?? (node.commit ? '' : '–'), h('small', {}, ` ${node.commit ?? ''}`)],
    count(node.leads),
    short(isOld ? null : report['requests-per-second']),
    count(node['lag-entries']),
    percent(isOld ? null : share(node.name, 'cpu-ms')),
    bytes(report?.['memory-bytes']),
    percent(isOld ? null : share(node.name, 'gc-pause-ms')),
    bytes(report?.['data-bytes']),
    bytes(report?.['disk-free-bytes']),
    offset === null ? '–' : `${offset >= 0.05 ? '+' : ''}${millis(Math.round(offset * 10) / 10 + 0)}`,
    !report ? 'no figures' : isOld ? `stale, ${span(report['age-ms'])} old` : `up ${span(report['up-ms'])}`,
  ];
}

/** @param {Overview} now @param {string} filter */
export function tableCard(now, filter) {
  const place = (/** @type {Member} */ node) => `${node.region} ${node.zone} ${node.name}`;
  const rank = (/** @type {Member} */ node) => Number(now.nodes.length > FEW && stateOf(node).tone === 'good');
  const shown = now.nodes
    .filter(node => `${place(node)} ${stateOf(node).words}`.toLowerCase().includes(filter.toLowerCase()))
    .sort((a, b) => rank(a) - rank(b) || byName(place(a), place(b)));
  const search = h('input', { type: 'search', 'data-action': 'filter', value: filter, 'aria-label': 'Filter nodes', placeholder: 'Filter' });
  return card('Nodes', now.nodes.length > FEW ? search : counted(now.nodes.length, 'node'), table(
    ['Node', 'State', 'Place', 'Version', '#Leads', '#Requests/s', '#Lag', '#CPU', '#Memory', '#GC pauses', '#Data', '#Disk free', '#Clock offset', 'Report'],
    shown.map(row), i => (shown[i]?.reach === 'down' ? 'old' : '')));
}
