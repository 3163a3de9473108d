// BullMQ on a server that is being moved. Adds jobs and runs them more slowly, so that some wait at any time.
//
//   node moved.mjs <port> <prefix of the jobs' names> [drain]
//
// Prints `added <job>` and `ran <job>`. When its standard input ends it stops gracefully; with `drain` only once no job
// is left.

import { setTimeout as pause } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';

const [port, prefix, drains] = process.argv.slice(2);
const connection = { host: '127.0.0.1', port: Number(port), maxRetriesPerRequest: null };
let isOver = false;
process.stdin.on('end', () => (isOver = true)).resume();

const queue = new Queue('moved', { connection });
const worker = new Worker(
  'moved',
  async (job) => {
    console.log(`ran ${job.id}`);
    if (!drains) await pause(30);
  },
  // The key `stalled-check` expires after this interval, which must not fall between two listings of the keys.
  { connection, concurrency: drains ? 16 : 1, stalledInterval: 3_600_000 },
);
for (let number = 0; !isOver; number++) {
  const jobId = `${prefix}-${number}`;
  await queue.add('send', { number }, { jobId, delay: number % 5 ? 0 : 500, priority: number % 3 });
  console.log(`added ${jobId}`);
  await pause(20);
}
while (drains && (await queue.getJobCountByTypes('waiting', 'prioritized', 'delayed', 'active')) > 0) await pause(50);
await worker.close();
await queue.close();
