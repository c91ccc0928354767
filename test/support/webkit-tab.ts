import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished, vi } from 'vitest';
import { findFreePort } from './free-port.ts';

/* A minimal WebDriver client for WebKitGTK. Playwright can drive only its own build of WebKit. */

const WAIT = { timeout: 60_000, interval: 100 };
const COLLECT_ERRORS = `window.testErrors = [];
addEventListener('error', ({ message }) => testErrors.push(message));
addEventListener('unhandledrejection', ({ reason }) => testErrors.push(String(reason)));`;

/** Starts the driver on a virtual display until the test ends. Returns a function that sends it a command. */
async function launchDriver() {
  const port = await findFreePort();
  const display = ['--auto-servernum', '--server-args=-screen 0 1440x1000x24'];
  const driver = spawn('xvfb-run', [...display, 'WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], {
    stdio: 'ignore',
    // The display, the driver and the browser form one process group.
    detached: true,
  });
  const exited = once(driver, 'exit');
  onTestFinished(async () => {
    if (driver.pid !== undefined) process.kill(-driver.pid);
    await exited;
  });
  return async <T>(path: string, body: object): Promise<T> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method: 'POST',
      body: JSON.stringify(body),
    });
    const { value } = (await response.json()) as { readonly value: T };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  };
}

/** Opens a URL in WebKitGTK. `listErrors` returns the uncaught errors since the page loaded. */
export async function openWebKitTab(url: string) {
  const post = await launchDriver();
  const { sessionId } = await vi.waitFor(
    () => post<{ sessionId: string }>('/session', { capabilities: {} }),
    WAIT,
  );
  const send = <T>(path: string, body: object = {}) => post<T>(`/session/${sessionId}/${path}`, body);
  const evaluate = <T>(script: string) => send<T>('execute/sync', { script, args: [] });
  await send('window/rect', { width: 1440, height: 1000 });
  await send('url', { url });
  await evaluate(COLLECT_ERRORS);

  const find = async (value: string) =>
    (await send<object[]>('elements', { using: 'css selector', value }))[0];
  const waitFor = (selector: string) =>
    vi.waitFor(
      async () => (await find(selector)) ?? Promise.reject(new Error(`Not found: ${selector}`)),
      WAIT,
    );
  const click = async (selector: string) => {
    await send(`element/${Object.values(await waitFor(selector))[0]}/click`);
  };
  return {
    listErrors: () => evaluate<readonly string[]>('return testErrors'),
    evaluate,
    waitFor,
    click,
    has: async (selector: string) => (await find(selector)) !== undefined,
  };
}
