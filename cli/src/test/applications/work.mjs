// What the applications for Node.js have in common.
//
//   node <application>.mjs <port> [faults]
//
// An application works until its standard input ends, and prints `<count> done` now and then. It then finishes what it
// has begun and prints its account:
//
//   end: <count> done, <count> lost, <count> again, <count> errors
//
// Lost is what a library lost with a reply; again are jobs that were repeated, because the queue had not heard that they
// were completed. The test knows whether a leader died, and judges these counts. Whatever must never happen ends the
// application with status 1 and a message. `faults` says that nodes will die: recovery by time-outs must then be quick.
//
// While the file that the variable REST_FILE names exists, an application rests between two steps. That leaves the
// processor to slower applications, and to nodes that start.

import { existsSync } from 'node:fs';
import { setImmediate as turn, setTimeout as pause } from 'node:timers/promises';

export const port = Number(process.argv[2]);
// The port of another node, if there is one, for applications with several servers.
export const otherPort = Number(process.env.OTHER_PORT ?? port);
export const isFaulty = process.argv[3] === 'faults';

const WAITING_MAX = 20;
const REST_MILLIS = 120;

let isOver = false;
let done = 0;
let errors = 0;
process.on('unhandledRejection', complain); // some libraries do not wait for the reply to a PUBLISH
const over = new Promise((end) => process.stdin.on('end', end).resume()).then(() => (isOver = true));

async function rest() {
  if (existsSync(process.env.REST_FILE ?? '')) await pause(REST_MILLIS);
}

export function fail(why) {
  console.error(why);
  process.exit(1);
}

export function did(count = 1) {
  const before = done;
  done += count;
  if (Math.floor(before / 10) < Math.floor(done / 10)) console.log(`${done} done`);
}

export function end({ lost = 0, again = 0 } = {}) {
  console.log(`end: ${done} done, ${lost} lost, ${again} again, ${errors} errors`);
  process.exit(0);
}

// Errors of a connection: the libraries connect again by themselves.
export function complain(error) {
  errors++;
  console.log(String(error));
}

// Jobs of a queue. The worker reports each run, and each job that the queue has acknowledged as completed.
export class Jobs {
  #missing = new Set(); // added and not run yet
  #runs = new Map();
  #completed = new Set();
  #progress = deferred();
  #again = 0;

  run(id) {
    if (this.#completed.has(id)) fail(`job ${id} was run after it was completed`);
    const runs = (this.#runs.get(id) ?? 0) + 1;
    this.#runs.set(id, runs);
    this.#missing.delete(id);
    if (runs === 1) did();
    else this.#again++;
    this.#progress.resolve();
    this.#progress = deferred();
  }

  completed(id) {
    this.#completed.add(id);
  }

  // Adds jobs until the test is over, and waits until they are done.
  //
  // losesJobs: whether a job is gone when the reply to the worker's request for it is lost; the queue must then be in
  // order and have one worker, so that the last job tells that no other one is left
  async work(add, { losesJobs = false } = {}) {
    let next = 0;
    const put = async () => {
      const id = `job-${next++}`;
      try {
        await add(id);
        if (!this.#runs.has(id)) this.#missing.add(id);
        return id;
      } catch (error) {
        complain(error); // nobody knows whether the job was added
        return null;
      }
    };
    while (!isOver) {
      if (this.#missing.size < WAITING_MAX) await put();
      else await Promise.race([this.#progress.promise, over]);
      await rest();
    }
    let last;
    while (!(last = await put()));
    const isDone = () => (losesJobs ? this.#runs.has(last) : this.#missing.size === 0);
    while (!isDone()) await this.#progress.promise;
    end({ lost: this.#missing.size, again: this.#again });
  }
}

function deferred() {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  return { promise, resolve };
}

// Several clients take and return the same lock until the test is over.
//
// A lock is certainly held from the reply to its request until its return begins, or until its time is over, counted
// from the request.
export async function contend(clients, lockMillis, take, give) {
  const held = [];
  const contender = async (client) => {
    for (let round = 1; !isOver; round++) {
      if (round % 2 === 0) await rest();
      const asked = performance.now();
      let lock;
      try {
        lock = await take(client);
      } catch (refused) {
        await turn(); // held by others for too long, or the connection is broken
        continue;
      }
      const from = performance.now();
      await turn();
      const until = Math.min(performance.now(), asked + lockMillis);
      if (until > from) {
        held.push({ from, until });
        did();
      }
      await give(lock).catch(complain);
    }
  };
  await Promise.all(clients.map(contender));
  held.sort((a, b) => a.from - b.from);
  for (let i = 1; i < held.length; i++) {
    if (held[i].from < held[i - 1].until) fail(`two held the lock: ${JSON.stringify(held.slice(i - 1, i + 1))}`);
  }
  end();
}

// Uses up one limit after another until the test is over, by several clients at the same time.
//
// consume: answers whether the request number `i` was allowed; throws if that is not known
export async function limit(allowed, consume) {
  let lost = 0;
  for (let round = 0; !isOver; round++) {
    const requests = Array.from({ length: allowed + 5 }, (_, i) => consume(`user-${round}`, i));
    const answers = await Promise.allSettled(requests);
    for (const { reason } of answers) if (reason) complain(reason);
    const passed = answers.filter(({ value }) => value === true).length;
    if (passed > allowed) fail(`${passed} of ${allowed} requests were allowed`);
    lost += allowed - passed; // counted, but the reply was lost
    did(passed);
    for (let i = 0; i < allowed; i += 2) await rest();
  }
  end({ lost });
}

// Sends numbered messages until the test is over. Each arrives once and in order, or is lost with a connection.
//
// overtakes: whether the library may send new messages before those that it sends again after a lost connection
export async function relay(send, onMessage, { overtakes = false } = {}) {
  const patienceMillis = isFaulty ? 1_000 : 60_000; // a message that comes later counts as received, too
  let last = -1;
  let wake = () => {};
  onMessage((number) => {
    if (number <= last && overtakes && isFaulty) return;
    if (number <= last) fail(`message ${number} came after ${last}`);
    last = number;
    did();
    wake();
  });
  let sent = 0;
  const deliver = async () => {
    const number = sent++;
    const received = new Promise((done) => (wake = done));
    await send(number);
    if (last >= number) return;
    let timer;
    const lost = new Promise((late) => (timer = setTimeout(late, patienceMillis)));
    await Promise.race([received, lost]);
    clearTimeout(timer);
  };
  while (!isOver) await deliver().then(rest);
  do await deliver();
  while (last < sent - 1);
  end({ lost: sent - done });
}
