// Each table's promise in words, beside what the nodes have measured.

import { activity, activityCards } from './activity.js';
import { Feed, catalog, tables } from './api.js';
import { h } from './dom.js';
import { bytes, clock, count, millis, names, percent, span } from './format.js';
import { badge, card, figure, literal, missing, quiet, section, table } from './parts.js';

/** @import {Page, Section, Table} from './api.js' */
/**
 * @typedef {{count: number, 'p50-ms': number | null, 'p99-ms': number | null}} Times
 * @typedef {{'stale-share': number | null, 'found-after-ms': number, 'discarded-writes': number}} Leaderless
 * @typedef {{writes: Times, reads: Times, 'lag-entries': number, 'lost-writes': number, 'not-heard': string[],
 *   leaderless: Leaderless | null}} Measured
 * @typedef {{'time-ms': number, 'waits-for': string[]}} Watermark
 * @typedef {{bytes: number, 'max-bytes': number, 'evicted-keys': number, full: boolean,
 *   changes: {bytes: number, 'delay-ms': number} | null}} Use
 * @typedef {{explanation: string[], use: Use | null, measured: Section<Measured>, watermark: Section<Watermark>}} Answer
 * @typedef {{writes: {key: string, value: string | null, 'time-ms': number}[]}} Losses
 * @typedef {{figures: Feed<Answer>, losses: Feed<{losses: Section<Losses>}> | null}} Feeds
 */

/** Each table that is shown costs the nodes a survey. */
const PAGE = 5;

/** The sentences that stand for the promise; the others are folded. */
const PROMISES = ['Write', 'Read', 'A node crashes', 'The node crashes', 'The network is cut'];

/** @type {Map<string, Feeds>} */
const feeds = new Map();
let filter = '';
let page = 0;

const matching = () => tables().filter(each => each.name.toLowerCase().includes(filter.toLowerCase()));
const lastPage = () => Math.max(0, Math.ceil(matching().length / PAGE) - 1);
const first = () => Math.min(page, lastPage()) * PAGE;
const shown = () => matching().slice(first(), first() + PAGE);

/** @param {string} name */
function feedsOf(name) {
  const its = feeds.get(name) ?? { figures: new Feed(`tables/${name}`, 4500), losses: null };
  feeds.set(name, its);
  return its;
}

/** @param {string[]} lines such as `Write: it is acknowledged when ...` */
function sentences(lines) {
  return h('dl.promise', {}, lines.map(line => {
    const colon = line.indexOf(': ');
    return [h('dt', {}, line.slice(0, Math.max(0, colon))), h('dd', {}, line.slice(colon < 0 ? 0 : colon + 2))];
  }));
}

/** @param {string} label @param {Times} times */
const latency = (label, times) => figure(label, millis(times['p50-ms']),
  times.count === 0 ? 'none yet' : `p50; p99 ${millis(times['p99-ms'])}`);

/** @param {Section<Watermark>} part */
function watermark({ value, error, 'age-ms': age }) {
  const why = error ?? value?.['waits-for'][0];
  return figure('Watermark', value?.['time-ms'] ? clock(value['time-ms']) : '–',
    why ? [badge('warning', value ? 'stands still' : 'none'), ` ${why}`] : `as of ${span(age)} ago`);
}

/** @param {Table} of @param {Measured} measured @param {Answer} answer */
function figures(of, measured, answer) {
  const { leaderless } = measured;
  const { use } = answer;
  const losses = (/** @type {number} */ n) => (n === 0 ? '0'
    : h('button', { 'data-action': 'losses', value: of.name, 'aria-expanded': `${feedsOf(of.name).losses !== null}` }, `${count(n)}: list`));
  return [
    h('dl.figures', {},
      latency('Writes', measured.writes),
      latency('Reads', measured.reads),
      leaderless
        ? figure('Staleness', percent(leaderless['stale-share']), `of reads miss a new write; 99.9 % find it after ${millis(leaderless['found-after-ms'])}`)
        : figure('Staleness', count(measured['lag-entries']), 'log entries that a follower lacks'),
      watermark(answer.watermark),
      use && figure('Size', bytes(use.bytes), [use.full && badge('warning', 'full'), use['max-bytes'] ? ` of ${bytes(use['max-bytes'])}` : 'estimated']),
      use && figure('Evicted keys', count(use['evicted-keys']), 'since the nodes started'),
      use?.changes && figure('Change feed', bytes(use.changes.bytes), `delay of recent reads: ${millis(use.changes['delay-ms'])}`),
      figure('Lost writes', losses(measured['lost-writes']), 'lost in failovers'),
      figure('Discarded writes', losses(leaderless?.['discarded-writes'] ?? 0), 'by last write wins')),
    measured['not-heard'].length > 0 && h('p.stale', {}, badge('warning', 'Partial'), ` without the figures of ${names(measured['not-heard'])}.`),
  ];
}

/** @param {Losses} losses */
const lossList = ({ writes }) => table(['Time', 'Key', 'Value'],
  writes.map(write => [new Date(write['time-ms']).toLocaleString('en-GB'), literal(write.key), literal(write.value)]));

/** @param {Table} of */
function tableCard(of) {
  const { figures: feed, losses } = feedsOf(of.name);
  const answer = feed.value;
  const options = [of.state !== 'open' && badge('notice', of.state), of.options.map(option => h('span.option', {}, option))].flat();
  if (!answer) return card(of.name, options, missing(feed));
  const lines = answer.explanation.slice(1);
  const isMain = (/** @type {string} */ line) => PROMISES.some(start => line.startsWith(`${start}: `));
  return card(of.name, options,
    h('div.columns.even', {},
      h('div', {}, h('h3', {}, 'Promise'), sentences(lines.filter(isMain)),
        h('details', {}, h('summary', {}, 'The whole explanation'), sentences(lines.filter(line => !isMain(line))))),
      h('div', {}, h('h3', {}, 'Measured since the nodes started'), section(feed, answer.measured, measured => figures(of, measured, answer)))),
    losses && section(losses, losses.value?.losses, lossList));
}

function pager() {
  if (tables().length <= PAGE) return null;
  return h('div.beside', {},
    h('input', { type: 'search', 'data-action': 'filter', value: filter, 'aria-label': 'Filter tables', placeholder: 'Filter' }),
    h('span', {}, `${Math.min(first() + 1, matching().length)}–${first() + shown().length} of ${count(matching().length)}`),
    h('button', { 'data-action': 'page', value: -1 }, 'Previous'),
    h('button', { 'data-action': 'page', value: 1 }, 'Next'));
}

function loadShown() {
  const wanted = shown().map(each => each.name);
  for (const name of feeds.keys()) if (!wanted.includes(name)) feeds.delete(name);
  return Promise.all(wanted.map(feedsOf).flatMap(its => [its.figures.load(), its.losses?.load()]));
}

/** @type {Page} */
export const tablesPage = {
  title: 'Tables',
  everyMs: 1000,
  load: () => Promise.all([catalog.load().then(loadShown), activity.load()]),

  render: () => [
    h('div.bar', { 'data-key': 'bar' }, h('h1', {}, 'Tables'), pager()),
    !catalog.value ? missing(catalog) : shown().length === 0 ? quiet('No table has such a name.')
      : h('div.stack', { 'data-key': 'tables' }, shown().map(tableCard)),
    ...activityCards(),
  ],

  act(action, value) {
    if (action === 'filter') {
      [filter, page] = [value, 0];
      return undefined;
    }
    if (action === 'page') page = Math.max(0, Math.min(lastPage(), page + Number(value)));
    if (action === 'losses') feedsOf(value).losses = feedsOf(value).losses ? null : new Feed(`tables/${value}/losses`, 30_000);
    return loadShown();
  },
};
