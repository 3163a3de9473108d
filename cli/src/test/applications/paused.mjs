// A client of PausedClientTest: takes a lock, says "locked", and writes its name when its standard input ends.
//
// Arguments: port, "fenced" or "redlock", name, lease in milliseconds.

import { text } from 'node:stream/consumers';
import Redis from 'ioredis';
import Redlock from 'redlock';

const [port, kind, name, lease] = process.argv.slice(2);
const redis = new Redis(Number(port));

let write;
if (kind === 'fenced') {
  const token = await redis.call('LOCK', '{job}lock', lease, 'WAIT', 120_000);
  write = () => redis.call('FENCED', '{job}lock', token, 'SET', '{job}owner', name);
} else {
  await new Redlock([redis], { retryCount: 2_000, retryDelay: 50, retryJitter: 10 }).lock('{job}lock', Number(lease));
  write = () => redis.set('{job}owner', name);
}
console.log('locked');

await text(process.stdin);
console.log(await write().catch((error) => error.message));
redis.disconnect();
