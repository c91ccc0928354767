import { createServer, type Server } from 'node:net';

/*
 * A test often binds its port seconds after choosing it, or again after a restart, and nothing else must take
 * it in between. The ports are therefore below the range that operating systems assign to outgoing
 * connections, and each process reserves its own block by listening on the block's first port.
 */
const FIRST_PORT = 20_000;
const BLOCK_SIZE = 100;
const BLOCK_COUNT = 120;

let reservedBlock: Promise<number> | undefined;
let issuedPorts = 0;

/** Finds an unused loopback port. */
export async function findFreePort(): Promise<number> {
  reservedBlock ??= reserveBlock();
  const block = await reservedBlock;
  for (let tries = 1; tries < BLOCK_SIZE; tries += 1) {
    const port = block + 1 + (issuedPorts++ % (BLOCK_SIZE - 1));
    const probe = await tryToListen(port);
    if (probe !== null) return new Promise((resolve) => probe.close(() => resolve(port)));
  }
  throw new Error(`All ports from ${block} to ${block + BLOCK_SIZE - 1} are in use`);
}

/** Returns the first port of a block that stays reserved until this process exits. */
async function reserveBlock(): Promise<number> {
  for (let index = 0; index < BLOCK_COUNT; index += 1) {
    const port = FIRST_PORT + index * BLOCK_SIZE;
    if ((await tryToListen(port))?.unref()) return port;
  }
  throw new Error(`No block of ports above ${FIRST_PORT} is free`);
}

function tryToListen(port: number): Promise<Server | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(null));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
