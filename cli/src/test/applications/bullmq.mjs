// BullMQ: jobs with a worker.

import { Queue, Worker } from 'bullmq';
import { complain, isFaulty, Jobs, port } from './work.mjs';

const connection = { host: process.env.NODE_ADDRESS ?? '127.0.0.1', port };
const jobs = new Jobs();
const recovery = isFaulty ? { lockDuration: 5_000, stalledInterval: 2_000, maxStalledCount: 100 } : {};

const worker = new Worker('mail', async (job) => jobs.run(job.data.id), {
  connection: { ...connection, maxRetriesPerRequest: null },
  concurrency: 3,
  ...recovery,
});
worker.on('completed', (job) => jobs.completed(job.data.id));
worker.on('error', complain);
const queue = new Queue('mail', { connection });
queue.on('error', complain);
await jobs.work((id) => queue.add('send', { id }, { jobId: id }));
