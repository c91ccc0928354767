import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { ApiCall } from '#api';
import { type DeskOverview, OWN_DESIGN } from '#classroom';
import { err, ok } from '#kernel';
import {
  type InstructorApi,
  InstructorApiProvider,
} from '../../../src/app/classroom/instructor/data/instructor-api.ts';
import { useSeatRuns } from '../../../src/app/classroom/instructor/debrief/use-seat-runs.ts';
import { RETRY_MS } from '../../../src/app/platform/api/use-api-query.ts';
import { useRetry } from '../../../src/app/platform/api/use-polling.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal('window', { HTMLIFrameElement: class {} });
});
afterEach(() => void vi.useRealTimers());

/** Returns a function that renders a component without elements, which needs no document. */
function createRenderer() {
  const container = { nodeType: 1, tagName: 'DIV', ownerDocument: null, addEventListener() {} };
  const root = createRoot(container as never);
  onTestFinished(() => {
    act(() => root.unmount());
    vi.unstubAllGlobals();
  });
  return (element: ReactNode) => act(async () => root.render(element));
}

const wait = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));

const retry = vi.fn(() => new Promise((done) => setTimeout(done, 5 * RETRY_MS)));

function Screen({ isWaiting }: { readonly isWaiting: boolean }) {
  useRetry(isWaiting, retry);
  return null;
}

it('retries only while waiting, and never overlaps a slow attempt', async () => {
  const render = createRenderer();
  await render(<Screen isWaiting={false} />);
  await wait(3 * RETRY_MS);
  await render(<Screen isWaiting />);
  expect(retry).toHaveBeenCalledTimes(0);
  await wait(6 * RETRY_MS);
  expect(retry).toHaveBeenCalledTimes(1);
  await wait(2 * RETRY_MS);
  expect(retry).toHaveBeenCalledTimes(2);
  await render(<Screen isWaiting={false} />);
  await wait(20 * RETRY_MS);
  expect(retry).toHaveBeenCalledTimes(2);
});

let shown: unknown;

function Debrief({ ids }: { readonly ids: readonly string[] }) {
  shown = useSeatRuns(ids.map((id) => ({ id, attempt: 1 }) as DeskOverview));
  return null;
}

it('resumes loading a class’s runs after an outage, and skips a seat that was removed', async () => {
  const level = getBuiltInLevel('01-first-cluster');
  // A seat's own level bypasses the cache of levels, which other tests share.
  const seat = { name: 'Anna', seed: 1, settings: { year: { design: OWN_DESIGN } } };
  let isDown = true;
  const api = (async ({ url }: ApiCall) => {
    if (url.includes('/seats/b/') && isDown) return err({ code: 'noServer' });
    if (url.includes('/seats/c/')) return err({ code: 'noSeat' });
    return ok(url.endsWith('/level') ? level : { seat, state: null, entries: [] });
  }) as InstructorApi;
  const render = createRenderer();
  const show = async (...ids: string[]) => {
    await render(
      <InstructorApiProvider value={api}>
        <Debrief ids={ids} />
      </InstructorApiProvider>,
    );
    await wait(0);
  };
  await show('a', 'b', 'c');
  expect(shown).toMatchObject({ done: 1, problem: { code: 'noServer' } });
  isDown = false;
  await wait(RETRY_MS);
  await wait(0);
  expect(shown).toMatchObject({ done: 3, runs: [{ id: 'a' }, { id: 'b' }], problem: { code: 'noSeat' } });
  await show('d');
  expect(shown).toMatchObject({ done: 1, runs: [{ id: 'd' }], problem: null });
});
