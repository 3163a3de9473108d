// The partitions of one table: their heat, leaders and lag, the moves, and the hot keys.

import { Feed, catalog, cluster, tables } from './api.js';
import { h } from './dom.js';
import { byName, bytes, count, counted, names, percent, short, span } from './format.js';
import { legend, ranges, ring } from './heatmap.js';
import { badge, card, choice, figure, literal, missing, quiet, section, table } from './parts.js';

/** @import {Page, Section, Table} from './api.js' */
/**
 * @typedef {'requests-per-second' | 'bytes' | 'keys' | 'lag-entries'} Measure
 * @typedef {{partition: string, 'first-slot': number, 'last-slot': number, from: string | null, to: string | null,
 *   leader: string | null, replicas: string[]} & Record<Measure, number | null>} Partition
 * @typedef {{key: string, database: number, reads: number, writes: number, share: number}} HotKey
 * @typedef {{partition: string, node: string, reason: string, 'waits-for-room': boolean, 'bytes-sent': number,
 *   'waits-for-copies': boolean,
 *   bytes: number, 'ms-left': number | null}} Move
 * @typedef {{partitions: Section<Partition[]>, 'hot-keys': Section<HotKey[]>, moves: Section<Move[]>}} Answer
 */

const ROWS_MAX = 10;

/** @type {Record<string, {field: Measure, unit: string, format: (n: number | null) => string}>} */
const MEASURES = {
  Size: { field: 'bytes', unit: 'of data', format: bytes },
  Keys: { field: 'keys', unit: 'keys', format: short },
  Lag: { field: 'lag-entries', unit: 'entries of lag', format: short },
};
const REQUESTS = { field: /** @type {const} */ ('requests-per-second'), unit: 'requests a second', format: short };

let name = 'default';
let measureName = 'Requests';
let chosen = '';

/** @type {Feed<Answer>} */
let feed = new Feed(`tables/${name}/partitions`);

const measure = () => MEASURES[measureName] ?? REQUESTS;
const valueOf = (/** @type {Partition} */ part) => part[measure().field];
const isDown = (/** @type {string} */ node) => cluster.value?.nodes.find(each => each.name === node)?.reach === 'down';

/** @param {Partition[]} all */
const hottest = all => all.toSorted((a, b) => (valueOf(b) ?? Infinity) - (valueOf(a) ?? Infinity) || 0);

/** The one that the reader has chosen, or else the hottest. @param {Partition[]} all */
const chosenOf = all => all.find(part => part.partition === chosen) ?? hottest(all)[0];

/** @param {Partition} part @param {Table} of */
function keysOf(part, of) {
  if (part['last-slot'] < 0) return 'gathered keys';
  if (!of.ranged) return `slots ${part['first-slot']}–${part['last-slot']}`;
  return [part.from === null ? 'first key' : literal(part.from), ' to ', part.to === null ? 'last key' : literal(part.to)];
}

/** @param {Partition} part */
function leaderOf(part) {
  if (part.leader === null) return cluster.value?.cluster === null ? 'this node' : 'none';
  return isDown(part.leader) ? badge('critical', `${part.leader} is down`) : part.leader;
}

/** @param {Partition} part */
const replicasOf = part => part.replicas.toSorted(byName).map(node => (isDown(node) ? `${node} (down)` : node)).join(', ') || '–';

/** @param {Partition[]} all @param {Table} of */
function map(all, of) {
  const { format, unit } = measure();
  const values = all.map(part => valueOf(part) ?? 0);
  const highest = values.reduce((a, b) => Math.max(a, b), 0);
  const shown = chosenOf(all);
  const cells = all.filter(part => part['last-slot'] >= 0).map(part => {
    const value = valueOf(part);
    return {
      name: part.partition, firstSlot: part['first-slot'], endSlot: part['last-slot'] + 1,
      heat: value === null ? null : value / (highest || 1),
      isTroubled: of.leaderless ? part.replicas.some(isDown) : value === null,
      isChosen: part === shown, isKin: part.leader !== null && part.leader === shown?.leader,
      words: `${part.partition}: ${format(value)} ${unit}, leader ${part.leader ?? 'none'}`,
    };
  });
  const picture = of.leaderless ? ring(cells, count(all.length), 'leaderless partitions')
    : of.ranged ? ranges(cells) : ring(cells, format(values.reduce((a, b) => a + b, 0)), unit);
  return h('div.heat', {},
    h('div', {}, picture, legend(`${format(highest)} ${unit}`, !of.leaderless)),
    h('div', {}, shown && details(shown, of), !of.leaderless && leaders(all)));
}

/** @param {Partition} part @param {Table} of */
function details(part, of) {
  return h('div', { 'data-key': 'details' },
    h('h3', { 'aria-live': chosen ? 'polite' : null }, `Partition ${part.partition}`, h('small', {}, ' · ', keysOf(part, of))),
    h('dl.figures', {},
      figure('Leader', leaderOf(part)), figure('Replicas', replicasOf(part)), figure('Lag', count(part['lag-entries']), 'log entries'),
      figure('Requests', short(part['requests-per-second']), 'a second'), figure('Keys', count(part.keys)), figure('Size', bytes(part.bytes))));
}

/** @param {Partition[]} all */
function leaders(all) {
  const rows = [...Map.groupBy(all.filter(part => part.leader), part => part.leader ?? '')]
    .map(([node, parts]) => ({ node, parts, sum: parts.reduce((sum, part) => sum + (valueOf(part) ?? 0), 0) }))
    .sort((a, b) => b.sum - a.sum || byName(a.node, b.node));
  if (rows.length === 0) return null;
  return h('div', { 'data-key': 'leaders' }, h('h3', {}, 'Leaders'),
    table(['Node', '#Partitions', `#${measureName}`, ''], rows.slice(0, ROWS_MAX).map(({ node, parts, sum }) => [
      isDown(node) ? badge('critical', `${node} is down`) : node, count(parts.length), measure().format(sum),
      h('progress', { value: sum, max: rows[0]?.sum || 1, 'aria-hidden': 'true' })])),
    rows.length > ROWS_MAX && quiet(`and ${counted(rows.length - ROWS_MAX, 'node')} with less`));
}

/** @param {Partition[]} all @param {Table} of */
function list(all, of) {
  return table(['Partition', 'Span', 'Leader', 'Replicas', '#Requests/s', '#Keys', '#Size', '#Lag'],
    hottest(all).slice(0, ROWS_MAX).map(part => [
      part.partition, keysOf(part, of), leaderOf(part), replicasOf(part), short(part['requests-per-second']),
      count(part.keys), bytes(part.bytes), count(part['lag-entries'])]));
}

/** @param {HotKey[]} keys */
function hotKeys(keys) {
  if (keys.length === 0) return quiet('No key stands out in the last minute.');
  return table(['Key', '#Reads', '#Writes', '#Share'], keys.slice(0, ROWS_MAX).map(key => [
    [literal(key.key), key.database > 0 && h('small', {}, ` database ${key.database}`)],
    short(key.reads), short(key.writes), percent(key.share)]));
}

/** @param {Move[]} all */
function moves(all) {
  if (all.length === 0) return quiet('Nothing is moving.');
  return [table(['Partition', 'Why', 'From', 'Progress', '#Left'], all.slice(0, ROWS_MAX).map(move => [
    move.partition, move.reason, move.node,
    move['waits-for-room'] || move['waits-for-copies'] ? badge('warning',
      move['waits-for-room'] ? 'waits for room on a disk' : 'waits for a replica of its target') : [
      h('progress', { value: move['bytes-sent'], max: move.bytes || 1, 'aria-label': 'Bytes sent' }),
      h('small', {}, ` ${bytes(move['bytes-sent'])} of ${bytes(move.bytes)}`)],
    span(move['ms-left'])])), all.length > ROWS_MAX && quiet(`and ${all.length - ROWS_MAX} more`)];
}

/** @param {string} next */
function turnTo(next) {
  name = next;
  chosen = '';
  feed = new Feed(`tables/${name}/partitions`);
}

/** @type {Page} */
export const partitionsPage = {
  title: 'Partitions',
  everyMs: 2000,

  async load() {
    await catalog.load();
    if (catalog.value && !tables().some(each => each.name === name)) turnTo('default');
    await feed.load();
  },

  render() {
    const of = tables().find(each => each.name === name);
    if (!of) return missing(catalog);
    const parts = feed.value?.partitions;
    const silent = cluster.value?.nodes.filter(node => node.reach === 'down').map(node => node.name) ?? [];
    return [
      h('div.bar', { 'data-key': 'bar' }, h('h1', {}, 'Partitions'), h('label', {}, 'Table ', h('select', { 'data-action': 'table' },
        tables().map(each => h('option', { 'data-key': each.name, selected: each.name === name }, each.name))))),
      card(of.ranged ? 'Ranges, in the order of their keys' : 'Ring of slots',
        [silent.length > 0 && `no figures of ${names(silent)}`,
          !of.leaderless && choice('measure', 'Measure', ['Requests', ...Object.keys(MEASURES)], measureName)],
        section(feed, parts, all => map(all, of))),
      h('div.columns.even', { 'data-key': 'keys' },
        card('Hot keys', 'last minute', section(feed, feed.value?.['hot-keys'], hotKeys)),
        card('Moves', 'of all tables', section(feed, feed.value?.moves, moves))),
      !of.leaderless && card('Hottest partitions', `of ${count(parts?.value?.length)}, by ${measureName.toLowerCase()}`,
        section(feed, parts, all => list(all, of))),
    ];
  },

  act(action, value) {
    const all = feed.value?.partitions.value ?? [];
    if (action === 'measure') measureName = value;
    if (action === 'choose') chosen = value;
    if (action === 'step') chosen = all.at((all.findIndex(part => part === chosenOf(all)) + Number(value)) % all.length)?.partition ?? '';
    if (action !== 'table') return undefined;
    turnTo(value);
    return feed.load();
  },
};
