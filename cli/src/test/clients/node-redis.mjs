import assert from 'node:assert/strict';
import { createClient, createCluster, RESP_TYPES, WatchError } from 'redis';
import { run } from './harness.mjs';
import { checkCollections } from './node-redis-collections.mjs';

// It never sends again what was sent and not answered.
async function connect({ isCluster, protocol, isAdvised, ports }) {
  const urls = ports.map((port) => ({ url: `redis://127.0.0.1:${port}` }));
  const client = isCluster
    ? createCluster({
        rootNodes: urls,
        RESP: protocol,
        // It looks for a new leader so long after a connection broke, instead of after 5 s.
        ...(isAdvised && { topologyRefreshOnReconnectionAttemptStrategy: 500 }),
      })
    : createClient({ ...urls[0], RESP: protocol });
  client.on('error', () => {}); // it connects again by itself, and requests tell their failures themselves
  return client.connect();
}

async function check(client, other, key, isCluster) {
  // Strings
  assert.equal(await client.set(key('s'), 'v'), 'OK');
  assert.equal(await client.get(key('s')), 'v');
  assert.equal(await client.get(key('none')), null);
  const bytes = Buffer.from([0, 13, 10, 255, 128]);
  await client.set(key('bytes'), bytes);
  const inBytes = client.withTypeMapping({ [RESP_TYPES.BLOB_STRING]: Buffer });
  assert.deepEqual(await inBytes.get(key('bytes')), bytes);
  assert.equal(await client.set(key('s'), 'w', { condition: 'NX' }), null);
  assert.equal(await client.set(key('s'), 'w', { GET: true }), 'v');
  assert.equal(await client.append(key('s'), 'xyz'), 4);
  assert.equal(await client.getRange(key('s'), 1, -1), 'xyz');
  assert.equal(await client.incrBy(key('n'), 41), 41);
  assert.equal(await client.incr(key('n')), 42);
  assert.equal(Number(await client.incrByFloat(key('f'), 1.5)), 1.5);
  assert.equal(await client.mSet({ [key('a')]: '1', [key('b')]: '2' }), 'OK');
  assert.deepEqual(await client.mGet([key('a'), key('none'), key('b')]), ['1', null, '2']);

  // Keys
  assert.equal(await client.exists([key('a'), key('b'), key('none')]), 2);
  assert.equal(await client.type(key('a')), 'string');
  assert.equal(await client.rename(key('a'), key('c')), 'OK');
  assert.equal(await client.copy(key('c'), key('d')), 1);
  assert.equal(await client.del([key('b'), key('c')]), 2);

  // Expiry
  assert.equal(await client.set(key('e'), 'v', { expiration: { type: 'EX', value: 100 } }), 'OK');
  assert.ok((await client.ttl(key('e'))) > 0);
  assert.equal(await client.persist(key('e')), 1);
  assert.equal(await client.ttl(key('e')), -1);
  assert.equal(await client.pExpire(key('e'), 1), 1);
  while ((await client.get(key('e'))) !== null);

  // Transactions
  assert.deepEqual(await client.multi().incr(key('n')).get(key('s')).exec(), [43, 'wxyz']);
  if (!isCluster) { // its client for clusters has no WATCH
    await client.watch(key('n'));
    await other.incr(key('n'));
    await assert.rejects(client.multi().incr(key('n')).exec(), WatchError);
  }

  // A pipeline over all nodes
  const calls = Array.from({ length: 1000 }, (_, i) =>
    client.set(`${key('p')}:{${i % 100}}`, `${i}`, { GET: true }));
  assert.deepEqual(await Promise.all(calls), Array.from(calls, (_, i) => (i < 100 ? null : `${i - 100}`)));

  // Tables
  const table = `node-redis${process.pid}`;
  const say = (...words) => (isCluster ? client.sendCommand(undefined, false, words) : client.sendCommand(words));
  assert.equal(await say('TABLE', 'CREATE', table, 'ack=all'), 'OK');
  assert.equal(await client.set(`${table}:k`, 'v'), 'OK');
  assert.equal(await client.get(`${table}:k`), 'v');
  assert.equal(await say('TABLE', 'DROP', table, 'FORCE'), 'OK');

  // Errors
  await assert.rejects(client.incr(key('s')), { message: 'ERR value is not an integer or out of range' });
  if (isCluster) await assert.rejects(client.rename(key('s'), 'elsewhere'), { message: /^CROSSSLOT / });
  else assert.equal(await client.rename(key('s'), `{elsewhere}${key('s')}`), 'OK');
}

await run({
  connect,
  close: (client) => client.destroy(),
  check,
  checkCollections,
  calls: {
    GET: (client, key) => client.get(key),
    SET: (client, key, value) => client.set(key, value),
    INCR: (client, key) => client.incr(key),
    LEADER: (client, slot) => client.slots[slot]?.master.port,
  },
});
