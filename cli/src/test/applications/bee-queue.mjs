// bee-queue: jobs with a worker.

import Queue from 'bee-queue';
import { complain, isFaulty, Jobs, port } from './work.mjs';

const queue = new Queue('add', { redis: { host: '127.0.0.1', port }, stallInterval: isFaulty ? 2_000 : 30_000 });
const jobs = new Jobs();

queue.process(3, async (job) => jobs.run(job.data.id));
// A job that seems stalled is queued again although its worker may only be slow: each time allows one further run.
// A job that is queued again after its completion still fails the check.
const requeued = new Map();
queue.on('stalled', (id) => requeued.set(id, (requeued.get(id) ?? 0) + 1));
queue.on('succeeded', (job) => {
  const count = requeued.get(job.id) ?? 0;
  if (count > 0) requeued.set(job.id, count - 1);
  else jobs.completed(job.data.id);
});
queue.on('error', complain);
queue.checkStalledJobs(isFaulty ? 1_000 : 30_000, (error) => error && complain(error));
await jobs.work((id) => queue.createJob({ id }).setId(id).save());
