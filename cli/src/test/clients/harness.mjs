// What the scripts of the clients for Node.js have in common.
//
//   node <client>.mjs check  plain|cluster <protocol> <port>...           does what applications do, and ends well
//   node <client>.mjs collections plain|cluster <protocol> <port>...     the same with collections, also on a Redis
//   node <client>.mjs follow plain|cluster <protocol> default|advised <port>...   does what it is told, a line each:
//
//   in:  <number> GET|SET|INCR <key> [value]        out:  <number> is <reply> | <number> is-not | <number> failed <why>
//
// `LEADER <slot>` answers the port of the node that the library's own map of the cluster names.
//
// With the variables CLIENT_USER, CLIENT_PASSWORD, CLIENT_AUTHORITY, CLIENT_CERTIFICATE and CLIENT_KEY, ioredis and
// redis-py speak TLS and log in.

import { createInterface } from 'node:readline';

export async function run({ connect, close, check, checkCollections, calls }) {
  const [task, mode, protocol, ...rest] = process.argv.slice(2);
  const isAdvised = task === 'follow' && rest.shift() === 'advised';
  const options = { isCluster: mode === 'cluster', protocol: Number(protocol), isAdvised, ports: rest.map(Number) };
  const client = await connect(options);
  const key = (name) => `{${process.pid}}${name}`;
  if (task === 'check') {
    const other = await connect(options);
    await check(client, other, key, options.isCluster);
    close(other);
    console.log('content');
  } else if (task === 'collections') {
    await checkCollections(client, key);
    console.log('content');
  } else {
    for await (const line of createInterface({ input: process.stdin })) follow(client, calls, line);
  }
  close(client);
}

async function follow(client, calls, line) {
  const [number, call, ...words] = line.split(' ');
  try {
    const reply = await calls[call](client, ...words);
    console.log(reply == null ? `${number} is-not` : `${number} is ${reply}`);
  } catch (error) {
    console.log(`${number} failed ${error.name}: ${error.message.replaceAll('\n', ' ')}`);
  }
}
