import type { NetworkInterfaceInfo } from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { JoinAddress } from '#api';
import { ClassStore, type Database } from '#server';
import type { ClassServerOptions } from '../../../src/server/class-server.ts';
import { MIGRATIONS, migrate } from '../../../src/server/store/migrate.ts';
import { describeEachDatabase } from '../../support/class/each-database.ts';
import { startTestServer, type TestServer } from '../../support/class/test-server.ts';

/** Addresses that are reserved for documentation. They appear only in injected requests. */
const [CLASSMATE, PROXY] = ['192.0.2.50', '192.0.2.9'];

const adapter = (address: string, mac = '3c:52:82:00:00:01', netmask = '255.255.255.0') =>
  [{ address, mac, netmask, family: 'IPv4', internal: false, cidr: null }] as NetworkInterfaceInfo[];

/** A laptop on which every other adapter precedes the classroom's. */
const LAPTOP = {
  'vEthernet (WSL)': adapter('198.51.100.1'),
  'Ethernet 2': adapter('198.51.100.2', '0a:00:27:00:00:0c'),
  Company: adapter('198.51.100.3', undefined, '255.255.255.255'),
  Ethernet: adapter('169.254.7.7'),
  'Wi-Fi': adapter('192.0.2.10'),
};

async function start(database: Database, options: Partial<ClassServerOptions> = {}): Promise<TestServer> {
  const server = await startTestServer({ store: await ClassStore.open(database), ...options });
  onTestFinished(() => server.close());
  return server;
}

/** The server listens only on loopback, but reports the default binding. Returns the port. */
function pretendAllInterfaces({ app, url }: TestServer): number {
  const port = Number(new URL(url).port);
  vi.spyOn(app.server, 'address').mockReturnValue({ address: '0.0.0.0', family: 'IPv4', port });
  return port;
}

async function signIn({ app, password }: TestServer, remoteAddress: string, headers = {}): Promise<string> {
  const response = await app.inject({
    method: 'POST',
    url: '/class/trainer',
    body: { password },
    remoteAddress,
    headers,
  });
  return response.json().code ?? 'ok';
}

describeEachDatabase('signing in', (open) => {
  it("carries a password over plain HTTP only on the server's computer", async () => {
    const server = await start(await open());
    const forwarded = { 'x-forwarded-for': CLASSMATE };
    expect({
      own: await signIn(server, '127.0.0.1'),
      other: await signIn(server, CLASSMATE),
      claimsHttps: await signIn(server, CLASSMATE, {
        origin: 'https://room.test',
        'x-forwarded-proto': 'https',
      }),
      httpProxy: await signIn(server, '127.0.0.1', { ...forwarded, origin: 'http://room.test' }),
      httpsProxy: await signIn(server, '127.0.0.1', { ...forwarded, origin: 'https://room.test' }),
    }).toEqual({
      own: 'ok',
      other: 'insecureSignIn',
      claimsHttps: 'insecureSignIn',
      httpProxy: 'insecureSignIn',
      httpsProxy: 'ok',
    });
    const options = await server.app.inject({ url: '/class/sign-in', remoteAddress: CLASSMATE });
    expect(options.json()).toEqual({ allowsHttp: false });
  });

  it('carries a password through a trusted HTTPS proxy, or wherever the operator allows it', async () => {
    const proxied = await start(await open(), { trustProxy: [PROXY] });
    expect(await signIn(proxied, PROXY, { 'x-forwarded-for': CLASSMATE, 'x-forwarded-proto': 'https' })).toBe(
      'ok',
    );
    expect(await signIn(await start(await open(), { allowHttpSignIn: true }), CLASSMATE)).toBe('ok');
  });
});

describeEachDatabase("the server's addresses", (open) => {
  it("offers a real adapter first, and keeps the instructor's choice when its address changes", async () => {
    let interfaces = LAPTOP;
    const server = await start(await open(), { getNetworkInterfaces: () => interfaces });
    const port = pretendAllInterfaces(server);
    const list = async () =>
      (await server.trainer.request<{ addresses: JoinAddress[] }>('GET', 'trainer/addresses')).addresses;
    expect((await list()).map((one) => one.adapter)).toEqual([
      'Wi-Fi',
      'Ethernet',
      'vEthernet (WSL)',
      'Ethernet 2',
      'Company',
    ]);
    await server.trainer.request('POST', 'trainer/addresses', { url: `http://198.51.100.2:${port}/` });
    interfaces = { ...LAPTOP, 'Ethernet 2': adapter('198.51.100.22', '0a:00:27:00:00:0c') };
    expect((await list())[0]?.url).toBe(`http://198.51.100.22:${port}/`);
  });

  it('opens on loopback, except once after an upgrade, to fetch the custom levels', async () => {
    const earlier = await open();
    await migrate(earlier, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < '014')));
    await earlier.all("insert into facts values ('courseSecret', 'secret')");
    for (const [database, first] of [
      [await open(), '127.0.0.1'],
      [earlier, '198.51.100.1'],
    ] as const) {
      const server = await start(database, { getNetworkInterfaces: () => LAPTOP });
      const port = pretendAllInterfaces(server);
      const opened = [await server.addresses.takeStartUrl(), await server.addresses.takeStartUrl()];
      expect(opened).toEqual([`http://${first}:${port}/`, `http://127.0.0.1:${port}/`]);
    }
  });

  it('accepts custom levels in transit from no other computer', async () => {
    const { app } = await start(await open());
    const deposit = { method: 'POST', url: '/class/level-transfer', body: { levels: [] } } as const;
    expect((await app.inject({ ...deposit, remoteAddress: CLASSMATE })).statusCode).toBe(403);
    const url = `/class/level-transfer/${(await app.inject(deposit)).json().key}`;
    expect((await app.inject({ url, remoteAddress: CLASSMATE })).statusCode).toBe(403);
    expect((await app.inject({ url })).json()).toEqual({ levels: [] });
  });
});
