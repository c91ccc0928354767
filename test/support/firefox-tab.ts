import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { findFirefox } from './find-firefox.ts';

/*
 * A minimal WebDriver BiDi client. Playwright cannot open a page in Firefox ESR, because it always sends
 * `emulation.setMediaFeaturesOverride`, which that release does not implement.
 */

const WAIT = { timeout: 30_000, interval: 100 };

interface BidiMessage {
  readonly id?: number;
  readonly type: 'success' | 'error' | 'event';
  readonly result?: unknown;
  readonly message?: string;
  readonly params?: { readonly level: string; readonly text: string };
}

/** Starts Firefox with an empty profile until the test ends. Returns the URL of its BiDi endpoint. */
async function launchFirefox(): Promise<string> {
  const profile = mkdtempSync(join(tmpdir(), 'cluster-room-firefox-'));
  // The game is served from an IP address, and Firefox must not contact its own online services.
  writeFileSync(join(profile, 'user.js'), 'user_pref("network.dns.disabled", true);');
  const flags = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0'];
  const firefox = spawn(findFirefox() ?? '', flags, { stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(firefox, 'exit');
  onTestFinished(async () => {
    firefox.kill();
    await exited;
    rmSync(profile, { recursive: true, maxRetries: 5 });
  });
  return new Promise((resolve, reject) => {
    createInterface(firefox.stderr).on('line', (line) => {
      const url = /BiDi listening on (\S+)/.exec(line)?.[1];
      if (url !== undefined) resolve(`${url}/session`);
    });
    exited.then(([code]) => reject(new Error(`Firefox exited with code ${code}.`)), reject);
  });
}

/** Opens a URL in a headless Firefox. `listErrors` returns uncaught errors and console errors. */
export async function openFirefoxTab(url: string) {
  const socket = new WebSocket(await launchFirefox());
  await once(socket, 'open');
  const errors: string[] = [];
  const replies: ((message: BidiMessage) => void)[] = [];
  socket.on('message', (data) => {
    const message = JSON.parse(String(data)) as BidiMessage;
    if (message.id !== undefined) replies[message.id]?.(message);
    else if (message.params?.level === 'error') errors.push(message.params.text);
  });
  const send = async <T>(method: string, params: object): Promise<T> => {
    const reply = await new Promise<BidiMessage>((resolve) => {
      socket.send(JSON.stringify({ id: replies.push(resolve) - 1, method, params }));
    });
    if (reply.type === 'error') throw new Error(`${method}: ${reply.message}`);
    return reply.result as T;
  };
  await send('session.new', { capabilities: {} });
  await send('session.subscribe', { events: ['log.entryAdded'] });
  const { context } = await send<{ context: string }>('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport: { width: 1440, height: 900 } });
  await send('browsingContext.navigate', { context, url, wait: 'complete' });

  const find = async (selector: string) => {
    const query = { context, locator: { type: 'css', value: selector } };
    return (await send<{ nodes: { sharedId: string }[] }>('browsingContext.locateNodes', query)).nodes[0];
  };
  const waitFor = (selector: string) =>
    vi.waitFor(
      async () => (await find(selector)) ?? Promise.reject(new Error(`Not found: ${selector}`)),
      WAIT,
    );
  const click = async (selector: string) => {
    const element = { sharedId: (await waitFor(selector)).sharedId };
    const functionDeclaration = '(element) => element.scrollIntoView({ block: "nearest" })';
    await send('script.callFunction', {
      functionDeclaration,
      arguments: [element],
      target: { context },
      awaitPromise: false,
    });
    const actions = [
      { type: 'pointerMove', x: 0, y: 0, origin: { type: 'element', element } },
      { type: 'pointerDown', button: 0 },
      { type: 'pointerUp', button: 0 },
    ];
    await send('input.performActions', { context, actions: [{ type: 'pointer', id: 'mouse', actions }] });
  };
  return {
    listErrors: async () => errors,
    waitFor,
    click,
    has: async (selector: string) => (await find(selector)) !== undefined,
  };
}
