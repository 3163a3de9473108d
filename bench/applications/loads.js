// The loads of ioredis, BullMQ and redis-cli. Application.java describes the arguments, the input and the output.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Redis } from 'ioredis';

/**
 * @typedef {object} Load
 * @property {(() => Promise<unknown>)[]} callers each performs one call, and checks its result
 * @property {number} [operations] in one call, if more than one
 * @property {() => Promise<void>} [verify] checks the store after a window
 */

const [row = '', ...numbers] = process.argv.slice(2);
const [port = 0, callerCount = 0, keyCount = 0, valueBytes = 0] = numbers.map(Number);
const connection = { host: '127.0.0.1', port };
const KEYS_PER_REQUEST = 20;
const SETS_PER_PIPE = 10_000;

/** @type {<T>(length: number, create: (index: number) => T) => T[]} */
const times = (length, create) => Array.from({ length }, (_, index) => create(index));
/** @param {string} prefix */
const anyKey = prefix => `${prefix}:${Math.floor(Math.random() * keyCount)}`;
/** @param {string} key */
const valueOf = key => key.padStart(valueBytes, '.').slice(-valueBytes);
const anyItems = () => times(KEYS_PER_REQUEST, () => anyKey('item'));
const connect = () => new Redis(connection).on('error', fail);
const shared = connect();

/** @param {unknown} error */
function fail(error) {
  console.error(String(error));
  process.exit(1);
}

/** @param {(redis: Redis) => Promise<unknown>} call */
const onSharedConnection = call => ({ callers: times(callerCount, () => () => call(shared)) });
/** @param {(redis: Redis) => Promise<unknown>} call */
const onOwnConnections = call => ({ callers: times(callerCount, connect).map(redis => () => call(redis)) });

/**
 * @param {import('ioredis').ChainableCommander} commands
 * @returns {Promise<unknown[]>} the replies
 */
async function execute(commands) {
  const replies = await commands.exec();
  assert(replies, 'a transaction was aborted');
  return replies.map(([error, reply]) => error ? fail(error) : reply);
}

/** @param {Redis} redis */
async function transfer(redis) {
  const balances = await execute(redis.multi().decr(anyKey('account')).incr(anyKey('account')));
  assert.equal(balances.filter(Number.isInteger).length, 2);
}

/** @param {Redis} redis */
async function post(redis) {
  const key = anyKey('post');
  const [fields, members] = await execute(redis.multi().hset(key, 'text', valueOf(key)).zadd('timeline', Date.now(), key));
  assert.equal(fields, members, `${key} was only in one of its hash and the index`);
}

/** @param {Redis} redis */
async function set(redis) {
  const key = anyKey('key');
  assert.equal(await redis.set(key, valueOf(key)), 'OK');
}

/** @param {Redis} redis */
async function mset(redis) {
  assert.equal(await redis.mset(anyItems().flatMap(key => [key, valueOf(key)])), 'OK');
}

/** @param {Redis} redis */
async function mget(redis) {
  const keys = anyItems();
  assert.deepEqual(await redis.mget(keys), keys.map(valueOf));
}

/** @returns {Promise<Load>} */
async function mostlyReads() {
  const keys = times(keyCount, index => `item:${index}`);
  while (keys.length > 0) await shared.mset(keys.splice(-1_000).flatMap(key => [key, valueOf(key)]));
  return onOwnConnections(redis => Math.random() < 0.1 ? mset(redis) : mget(redis));
}

/** @returns {Load} */
function pipe() {
  const inputs = times(Math.ceil(keyCount / SETS_PER_PIPE), () => Buffer.from(
    times(SETS_PER_PIPE, () => anyKey('key'))
      .map(key => `*3\r\n$3\r\nSET\r\n$${key.length}\r\n${key}\r\n$${valueBytes}\r\n${valueOf(key)}\r\n`)
      .join('')));
  let sent = 0;
  const send = async () => assert.match(
    execFileSync('redis-cli', ['-p', `${port}`, '--pipe'], { input: inputs[sent++ % inputs.length], encoding: 'utf8' }),
    new RegExp(`errors: 0, replies: ${SETS_PER_PIPE}\n`));
  return { callers: [send], operations: SETS_PER_PIPE };
}

/** @returns {Promise<Load>} */
async function bullmq() {
  const { Queue, Worker } = await import('bullmq');
  /** @type {Map<number, (value?: unknown) => void>} */
  const waiting = new Map();
  const queue = new Queue('mail', { connection }).on('error', fail);
  new Worker('mail', async () => {}, { connection, concurrency: callerCount })
    .on('error', fail)
    .on('failed', (_, error) => fail(error))
    .on('completed', ({ data: { id } }) => {
      waiting.get(id)?.();
      if (!waiting.delete(id)) fail(`job ${id} was completed twice`);
    });
  let lastId = 0;
  const runJob = () => {
    const id = ++lastId;
    const completed = new Promise(resolve => waiting.set(id, resolve));
    return Promise.all([completed, queue.add('send', { id }, { removeOnComplete: true })]);
  };
  return {
    callers: times(callerCount, () => runJob),
    verify: async () => assert.equal(await queue.getJobCountByTypes('waiting', 'active', 'failed'), 0, 'jobs are left'),
  };
}

/** @type {Record<string, () => Load | Promise<Load>>} */
const LOADS = {
  'bullmq': bullmq,
  'index': () => onOwnConnections(post),
  'multi': () => onSharedConnection(transfer),
  'multi-32': () => onOwnConnections(transfer),
  'mset': () => onOwnConnections(mset),
  'mget': mostlyReads,
  'set': () => onSharedConnection(set),
  'pipe': pipe,
};

process.on('uncaughtException', fail);
const load = await LOADS[row]?.();
assert(load, `unknown row ${row}`);
for await (const millis of createInterface({ input: process.stdin })) {
  const began = performance.now();
  let done = 0;
  await Promise.all(load.callers.map(async call => {
    do {
      await call();
      done += load.operations ?? 1;
    } while (performance.now() - began < Number(millis));
  }));
  const seconds = (performance.now() - began) / 1_000;
  await load.verify?.();
  console.log(`done ${done} ${seconds}`);
}
process.exit(0);
