// The frame of the console: the header, the choice of the page, and the loops that keep both up to date.

import { cluster } from './api.js';
import { h, show } from './dom.js';
import { span } from './format.js';
import { labPage } from './lab.js';
import { watch } from './nodes.js';
import { overviewPage } from './overview.js';
import { partitionsPage } from './partitions.js';
import { badge, sign } from './parts.js';
import { tablesPage } from './tables.js';

const PAGES = [overviewPage, partitionsPage, tablesPage, labPage];
const CLUSTER_EVERY_MS = 2000;
const OTHERS_SHOWN = 4;
const THEME = 'quorate-theme';

const part = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const addressOf = (/** @type {import('./api.js').Page} */ page) => `#${page.title.toLowerCase()}`;
const current = () => PAGES.find(page => addressOf(page) === location.hash) ?? overviewPage;
const isSilent = () => cluster.error !== null && !cluster.isRefused;
const isDark = () => (document.documentElement.dataset.theme ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : '')) === 'dark';

function status() {
  if (isSilent()) return badge('critical', cluster.isBug ? 'Internal error' : 'No answer');
  switch (cluster.value?.status) {
    case 'healthy': return badge('good', 'Healthy');
    case 'degraded': return badge('warning', 'Degraded');
    case 'unavailable': return badge('critical', 'Unavailable');
    default: return null;
  }
}

function header() {
  const now = cluster.value;
  return h('div.frame', {},
    h('span.brand', {}, h('img', { src: 'console/icon.svg', alt: '', width: 26, height: 26 }), 'Quorate'),
    h('nav', { 'aria-label': 'Pages' }, PAGES.filter(page => page !== labPage || now?.lab).map(page =>
      h('a', { href: addressOf(page), 'aria-current': page === current() ? 'page' : null }, page.title))),
    h('span.quiet', {}, now?.cluster && `as ${now.node} sees it`),
    h('span', { id: 'status', role: 'status' }, status()),
    h('button', { 'data-action': 'theme' }, isDark() ? 'Light' : 'Dark'));
}

/** Says so if all that the page shows is old, and where to find better. */
function connection() {
  const now = cluster.value;
  if (!now || (!isSilent() && now['hears-majority'])) return null;
  const others = now.nodes
    .filter(node => node.name !== now.node && /^https?:/.test(node.report?.console ?? ''))
    .sort((a, b) => Number(a.reach === 'down') - Number(b.reach === 'down'))
    .slice(0, OTHERS_SHOWN)
    .map(node => h('a', { href: `${node.report?.console}${location.hash}` }, node.name));
  return h('div.frame', {}, sign('critical'),
    isSilent()
      ? [h('span', {}, cluster.isBug
        ? `${now.node} is up, but has failed to make this page (${cluster.error}).`
        : `${now.node}, which serves this page, is down or busy (${cluster.error}). The page goes on when it is back.`),
        h('span', { 'aria-live': 'off' }, `All below is stale: ${span(cluster.ageMs)} old.`)]
      : h('span', {}, `${now.node} hears no majority. Leaders, replicas and tables are stale: as it last knew them.`),
    others.length > 0 && [h('span', {}, 'Other consoles:'), ...others]);
}

function render() {
  const page = current();
  document.title = `${page.title} · Quorate`;
  show(part('header'), header());
  show(part('connection'), connection());
  part('page').classList.toggle('frozen', isSilent());
  show(part('page'), h('div.frame.stack', { 'data-key': page.title }, page.render()));
  page.draw?.();
}

/**
 * Loads again and again, one request at a time, while the page is visible.
 * @param {() => Promise<unknown>} load
 * @param {() => number} everyMs
 * @returns {() => void} has the next load begin at once
 */
function repeat(load, everyMs) {
  let turn = 0;
  const run = async () => {
    const own = ++turn;
    try {
      if (!document.hidden) await load().then(render);
    } finally {
      setTimeout(() => own === turn && run(), everyMs());
    }
  };
  run();
  return run;
}

/** @param {string} action @param {string} value */
async function act(action, value) {
  if (action === 'theme') {
    document.documentElement.dataset.theme = isDark() ? 'light' : 'dark';
    localStorage.setItem(THEME, document.documentElement.dataset.theme);
  }
  const done = action === 'theme' ? undefined : current().act?.(action, value);
  render();
  if (done instanceof Promise) await done.then(render);
}

document.addEventListener('click', ({ target }) => {
  const source = target instanceof Element ? target.closest('button[data-action], [data-value]') : null;
  if (!source || source.getAttribute('aria-disabled') === 'true') return;
  act(source.getAttribute('data-action') ?? '', source.getAttribute('value') ?? source.getAttribute('data-value') ?? '');
});
document.addEventListener('input', ({ target }) => {
  if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) act(target.dataset.action ?? '', target.value);
});
document.addEventListener('keydown', event => {
  const action = event.target instanceof Element && event.target.getAttribute('data-arrows');
  const step = { ArrowRight: '1', ArrowDown: '1', ArrowLeft: '-1', ArrowUp: '-1' }[event.key];
  if (!action || !step) return;
  event.preventDefault();
  act(action, step);
});

const theme = localStorage.getItem(THEME);
if (theme) document.documentElement.dataset.theme = theme;
render();
const loadCluster = repeat(() => cluster.load().then(watch), () => CLUSTER_EVERY_MS);
const loadPage = repeat(() => current().load(), () => current().everyMs);
addEventListener('resize', render);
addEventListener('hashchange', () => {
  render();
  loadPage();
});
document.addEventListener('visibilitychange', () => {
  loadCluster();
  loadPage();
});
