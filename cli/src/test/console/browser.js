// Chromium, and a cluster of `quorate dev --chaos`. Arguments: the address of its console, and the port of n1.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';

export const address = process.argv[2] ?? '';
const firstPort = Number(process.argv[3]);

/** Far longer than a node takes to start on a busy machine. */
const TIMEOUT_MS = Number(process.env.CONSOLE_TIMEOUT_MS ?? 120_000);

const executablePath = (process.env.PATH ?? '').split(delimiter).map(folder => join(folder, 'chromium')).find(existsSync);
if (!executablePath) throw new Error('chromium is missing; .ci/run installs what tests need');

export const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--host-resolver-rules=MAP evil.example 127.0.0.1'],
});

/** Errors of scripts, breaches of the content security policy, and requests to other origins. @type {string[]} */
export const faults = [];

/** The address of a node's own console. @param {number} node from 1 */
export const addressOf = node => `http://127.0.0.1:${firstPort + 2000 + node - 1}/`;

/** @param {string} url @param {'light' | 'dark'} [colorScheme] */
export async function open(url, colorScheme = 'light') {
  const page = await browser.newPage({ viewport: { width: 1280, height: 860 }, colorScheme });
  page.setDefaultTimeout(TIMEOUT_MS);
  page.on('pageerror', error => faults.push(`${error.stack}`));
  page.on('console', message => /Content.Security|Trusted/.test(message.text()) && faults.push(message.text()));
  page.on('request', request => new URL(request.url()).origin !== new URL(url).origin && faults.push(request.url()));
  await page.goto(url);
  return page;
}

/** @param {number} node from 1 @param {string[]} lines commands */
export const redis = (node, ...lines) => execFileSync('redis-cli', ['-p', `${firstPort + node - 1}`], { input: lines.join('\n') });

/** @param {string} action as the lab takes it @param {string} [at] */
export async function lab(action, at = address) {
  const response = await fetch(`${at}api/v1/lab`, { method: 'POST', body: action });
  if (!response.ok) throw new Error(await response.text());
}

/** @param {import('playwright-core').Page} page @param {string} name */
export const shoot = (page, name) => page.screenshot({ path: `${name}.png`, fullPage: true });
