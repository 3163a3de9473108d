import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Cluster, Redis } from 'ioredis';
import { run } from './harness.mjs';
import { checkCollections } from './ioredis-collections.mjs';

function login({ CLIENT_USER, CLIENT_PASSWORD, CLIENT_AUTHORITY, CLIENT_CERTIFICATE, CLIENT_KEY }) {
  if (!CLIENT_USER) return {};
  const [ca, cert, key] = [CLIENT_AUTHORITY, CLIENT_CERTIFICATE, CLIENT_KEY].map((file) => readFileSync(file));
  return { username: CLIENT_USER, password: CLIENT_PASSWORD, tls: { ca, cert, key } };
}

function connect({ isCluster, protocol, isAdvised, ports }) {
  // What was sent and not answered when a connection breaks fails, instead of being sent again. Then a client for
  // clusters does not look for new leaders either, unless it does so regularly.
  const options = { protocol, ...login(process.env), ...(isAdvised && { autoResendUnfulfilledCommands: false }) };
  const client = isCluster
    ? new Cluster(
        ports.map((port) => ({ host: '127.0.0.1', port })),
        { redisOptions: options, ...(isAdvised && { retryDelayOnFailover: 0, slotsRefreshInterval: 1000 }) },
      )
    : new Redis({ host: '127.0.0.1', port: ports[0], ...options });
  client.on('error', () => {}); // it connects again by itself, and requests tell their failures themselves
  return client;
}

async function check(client, other, key, isCluster) {
  // Strings
  assert.equal(await client.set(key('s'), 'v'), 'OK');
  assert.equal(await client.get(key('s')), 'v');
  assert.equal(await client.get(key('none')), null);
  const bytes = Buffer.from([0, 13, 10, 255, 128]);
  await client.set(key('bytes'), bytes);
  assert.deepEqual(await client.getBuffer(key('bytes')), bytes);
  assert.equal(await client.set(key('s'), 'w', 'NX'), null);
  assert.equal(await client.set(key('s'), 'w', 'GET'), 'v');
  assert.equal(await client.append(key('s'), 'xyz'), 4);
  assert.equal(await client.getrange(key('s'), 1, -1), 'xyz');
  assert.equal(await client.incrby(key('n'), 41), 41);
  assert.equal(await client.incr(key('n')), 42);
  assert.equal(Number(await client.incrbyfloat(key('f'), 1.5)), 1.5);
  assert.equal(await client.mset(key('a'), 1, key('b'), 2), 'OK');
  assert.deepEqual(await client.mget(key('a'), key('none'), key('b')), ['1', null, '2']);

  // Keys
  assert.equal(await client.exists(key('a'), key('b'), key('none')), 2);
  assert.equal(await client.type(key('a')), 'string');
  assert.equal(await client.rename(key('a'), key('c')), 'OK');
  assert.equal(await client.copy(key('c'), key('d')), 1);
  assert.equal(await client.del(key('b'), key('c')), 2);

  // Expiry
  assert.equal(await client.set(key('e'), 'v', 'EX', 100), 'OK');
  assert.ok((await client.ttl(key('e'))) > 0);
  assert.equal(await client.persist(key('e')), 1);
  assert.equal(await client.ttl(key('e')), -1);
  assert.equal(await client.pexpire(key('e'), 1), 1);
  while ((await client.get(key('e'))) !== null);

  // Transactions
  assert.deepEqual(await client.multi().incr(key('n')).get(key('s')).exec(), [[null, 43], [null, 'wxyz']]);
  await client.watch(key('n'));
  await other.incr(key('n'));
  assert.equal(await client.multi().incr(key('n')).exec(), null);

  // A pipeline over all nodes
  const calls = Array.from({ length: 1000 }, (_, i) => client.set(`${key('p')}:{${i % 100}}`, i, 'GET'));
  assert.deepEqual(await Promise.all(calls), Array.from(calls, (_, i) => (i < 100 ? null : `${i - 100}`)));

  // Tables
  const table = `ioredis${process.pid}`;
  assert.equal(await client.call('TABLE', 'CREATE', table, 'ack=all'), 'OK');
  assert.equal(await client.set(`${table}:k`, 'v'), 'OK');
  assert.equal(await client.get(`${table}:k`), 'v');
  assert.equal(await client.call('TABLE', 'DROP', table, 'FORCE'), 'OK');

  // Errors
  await assert.rejects(client.incr(key('s')), { message: 'ERR value is not an integer or out of range' });
  if (isCluster) await assert.rejects(client.rename(key('s'), 'elsewhere'), { message: /^CROSSSLOT / });
  else assert.equal(await client.rename(key('s'), `{elsewhere}${key('s')}`), 'OK');
  await assert.rejects(client.call('NONSENSE', key('a')), { message: /^ERR unknown command 'NONSENSE'/ });
}

await run({
  connect,
  close: (client) => client.disconnect(),
  check,
  checkCollections,
  calls: {
    GET: (client, key) => client.get(key),
    SET: (client, key, value) => client.set(key, value),
    INCR: (client, key) => client.incr(key),
    LEADER: (client, slot) => client.slots[slot]?.[0].split(':')[1],
  },
});
