// ioredis as a client of Sentinel: node sentinel_ioredis.mjs <port> ...
//
// For each line of its standard input it sets the key `ioredis:<line>`, and then prints the line.

import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import Redis from 'ioredis';

const sentinels = process.argv.slice(2).map((port) => ({ host: '127.0.0.1', port: Number(port) }));
const redis = new Redis({ sentinels, name: 'shop', failoverDetector: true, maxRetriesPerRequest: null });
redis.on('error', () => {});
// ioredis stops for good if `+switch-master` arrives while it asks for the master: see docs/guides/move-in.md.
redis.on('end', () => redis.connect().catch(() => {}));
for await (const line of createInterface({ input: process.stdin })) {
  while (!(await redis.set(`ioredis:${line}`, 1).catch(() => null))) await sleep(50); // lets 'end' be handled
  console.log(line);
}
process.exit(0);
