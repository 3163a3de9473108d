// What a person sees. The tests share one cluster, and each leaves it healthy.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, afterEach, test } from 'node:test';
import { address, addressOf, browser, faults, lab, open, redis, shoot } from './browser.js';

/** @import {Locator, Page} from 'playwright-core' */

const HOSTILE = '<img/src=x/onerror=alert(1)>';

/** @param {Page} page @param {string} name */
const card = (page, name) => page.getByRole('region', { name, exact: true });

/** Waits for a text. @param {Page | Locator} within @param {string | RegExp} text */
const sees = (within, text) => within.getByText(text).first().waitFor();

/** @param {Page} page @param {string} name */
const press = (page, name) => page.getByRole('button', { name, exact: true }).press('Enter');

/** Waits until nothing is left to say about the cluster. @param {Page} page */
async function isWhole(page) {
  await sees(page, 'The cluster is healthy');
  await card(page, 'Health').getByRole('listitem').first().waitFor({ state: 'detached' });
}

/** Whether a request has been timed. A node that is too busy to say answers with 503. */
async function hasLatencies() {
  const response = await fetch(`${address}api/v1/history`);
  const history = await response.json();
  if (response.status === 503) return false;
  assert.equal(response.status, 200, history.error);
  return history['p99-ms'].some(Boolean);
}

afterEach(async () => {
  for (const context of browser.contexts()) await context.close();
  assert.deepEqual(faults.splice(0), []);
});
after(() => browser.close());

test('partitions and tables show figures, and keys as text', async () => {
  for (const node of [1, 2, 3]) redis(node, 'CONFIG SET slowlog-log-slower-than -1', 'SLOWLOG RESET');
  redis(1, 'TABLE CREATE events partition=range', 'TABLE SPLIT events events:m', 'TABLE CREATE likes replication=quorum r=1 w=1 conflict=crdt',
    `LOCK ${HOSTILE} 600000`, 'CONFIG SET slowlog-log-slower-than 0', `ECHO ${HOSTILE}`, 'CONFIG SET slowlog-log-slower-than -1',
    ...Array.from({ length: 600 }, (_, i) => (i % 2 ? `INCR ${HOSTILE}` : `INCR ${['k', 'events:a', 'likes:'][i % 3]}${i}`)));
  const page = await open(`${address}#partitions`);
  await sees(card(page, 'Hot keys'), HOSTILE);
  assert.equal(await page.locator('.map .cell').count(), 64);
  const chosen = card(page, 'Ring of slots').getByRole('heading', { name: /^Partition / });
  const before = await chosen.textContent();
  await page.getByRole('application').press('ArrowRight');
  assert.notEqual(await chosen.textContent(), before);
  await shoot(page, 'ring');

  await page.getByLabel('Table').selectOption('events');
  await sees(card(page, 'Hottest partitions'), 'events:m');
  assert.equal(await page.locator('.map .cell').count(), 2);
  await shoot(page, 'ranges');

  await page.getByRole('link', { name: 'Tables' }).press('Enter');
  await sees(card(page, 'default'), 'when a majority of the replicas has synced it');
  await sees(card(page, 'default'), /p50; p99 \d/);
  await sees(card(page, 'likes'), 'of reads miss a new write');
  await sees(card(page, 'Locks'), HOSTILE);
  await sees(card(page, 'Slow requests'), `ECHO ${HOSTILE}`);
  assert.equal(await page.locator('main img').count(), 0);
  await shoot(page, 'tables');
});

test('a killed node and its recovery are seen at the printed address, and at its own', async () => {
  const page = await open(address);
  const own = await open(addressOf(1), 'dark');
  await isWhole(page);
  await isWhole(own);
  assert.equal(await page.locator('canvas').count(), 3);
  redis(2, 'SET timed request');
  while (!(await hasLatencies()));
  await shoot(own, 'dark');

  await lab('kill n1', addressOf(2));
  await sees(card(page, 'Health'), 'n1 does not answer');
  await sees(card(page, 'Health'), '2 of 3 nodes up');
  await sees(own.getByRole('alert'), 'n1, which serves this page, is down');
  assert.equal(await own.getByRole('link', { name: 'n2' }).getAttribute('href'), addressOf(2));
  await shoot(page, 'killed');
  await shoot(own, 'silent');

  await lab('heal n1');
  await sees(card(page, 'Events'), /n1 is back after \d+ s/);
  await sees(card(own, 'Events'), /n1 is back after \d+ s/);
  await isWhole(page);
});

test('the lab shows who answers and who refuses, and a node without a majority says what is stale', async () => {
  const page = await open(`${address}#lab`);
  const [strong, available] = [card(page, 'Strong table'), card(page, 'Available table')];
  const probe = (/** @type {Locator} */ table, /** @type {string} */ node) => table.getByRole('listitem').filter({ has: page.getByText(node, { exact: true }) });
  await sees(strong, 'All nodes agree');
  await sees(available, 'All nodes agree');

  await press(page, 'Cut off n3');
  await sees(probe(strong, 'n3'), /refuses|cannot confirm/);
  await sees(probe(strong, 'n2'), 'answers');
  await sees(probe(available, 'n3'), 'answers');
  await sees(available, /Diverged: .*n3 reads/);
  assert.equal(await page.evaluate(() => document.activeElement?.ariaLabel), 'Cut off n3', 'the focus has moved');
  await shoot(page, 'lab');

  const alone = await open(addressOf(3));
  await sees(alone, 'n3 has no majority');
  await sees(alone.getByRole('alert'), 'stale');
  await shoot(alone, 'minority');
  await alone.getByRole('link', { name: 'Tables' }).click();
  await sees(card(alone, 'default'), 'when a majority of the replicas has synced it');
  await sees(card(alone, 'default'), /without the figures of n\d, n\d/);
  await alone.close();

  await press(page, 'Heal n3');
  await sees(available, 'All nodes agree');
  await press(page, 'Slow down n2');
  await sees(card(page, 'Faults'), 'takes 200 ms more');
  await press(page, 'Pause n2');
  await sees(probe(available, 'n2'), /waits|cannot confirm/);
  await press(page, 'Heal all');
  await sees(probe(strong, 'n2'), 'answers');
  await sees(strong, 'All nodes agree');
});

test('a hundred nodes fit, and those in trouble come first', async () => {
  const real = await (await fetch(`${address}api/v1/overview`)).json();
  const nodes = Array.from({ length: 100 }, (_, i) => ({
    ...real.nodes[0], name: `n${i + 1}`, region: ['eu', 'us', 'ap'][i % 3], zone: 'abc'[Math.floor(i / 3) % 3], reach: i === 76 ? 'down' : 'up', condition: 'fit',
  }));
  const page = await open(address, 'dark');
  await page.route('**/overview', route => route.fulfill({ json: { ...real, nodes } }));
  await sees(page, '99 of 100 nodes up');
  assert.ok(((await card(page, 'Regions and zones').boundingBox())?.height ?? Infinity) < 600);
  assert.match(await card(page, 'Nodes').getByRole('row').nth(1).innerText(), /n77\s.*down/s);
  await page.screenshot({ path: 'hundred.png' });
  await page.getByLabel('Filter nodes').fill('eu b');
  assert.equal(await card(page, 'Nodes').getByRole('row').count(), 1 + 11);
  await press(page, 'Light');
  assert.equal(await page.evaluate(() => getComputedStyle(document.body).backgroundColor), 'rgb(243, 245, 249)');
});

test('another site neither reads the console nor acts', async () => {
  const foreign = addressOf(2).replace('127.0.0.1', 'evil.example');
  const page = await browser.newPage();
  for (const path of ['', 'api/v1/overview', 'cluster']) assert.equal((await page.goto(foreign + path))?.status(), 403);

  const site = createServer((_, response) => response.end(`<!doctype html>
    <form method="post" action="${addressOf(2)}api/v1/lab" enctype="text/plain"><button>Go</button></form>`));
  await once(site.listen(0, '127.0.0.1').unref(), 'listening');
  await page.goto(`http://evil.example:${/** @type {import('node:net').AddressInfo} */ (site.address()).port}/`);
  await page.evaluate(at => fetch(`${at}api/v1/lab`, { method: 'POST', body: 'cut n1', mode: 'no-cors' }).catch(() => {}), addressOf(2));
  await press(page, 'Go');
  await sees(page, 'requests from other sites are refused');
  await lab('slow n3'); // actions run in order
  const faultsNow = async () => `${(await (await fetch(`${address}api/v1/lab`)).json()).faults}`;
  while (!(await faultsNow()).includes('slow'));
  assert.doesNotMatch(await faultsNow(), /partition/);
  await lab('heal');
});
