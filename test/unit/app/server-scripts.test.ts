import { expect, it, onTestFinished, vi } from 'vitest';
import type { Workspace } from '#session';
import { ServerScripts } from '../../../src/app/classroom/server-scripts.ts';

const withScript = (name: string): Workspace => ({
  files: [{ folder: 'C:', name, lines: ['exit'], writtenAt: 0 }],
  drafts: [],
});

it("keeps the server's scripts if they could not be downloaded before the first change", async () => {
  let [stored, isOnline] = [withScript('school.ps1'), false];
  vi.useFakeTimers();
  vi.stubGlobal('fetch', async (_url: string, { body }: RequestInit) => {
    if (!isOnline) throw new Error('Offline');
    if (typeof body === 'string') stored = JSON.parse(body);
    return Response.json(body === undefined ? stored : {});
  });
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  const scripts = new ServerScripts('token', 'level');
  expect(await scripts.fetch()).toBeNull();
  scripts.save(withScript('home.ps1'));
  await vi.advanceTimersByTimeAsync(10_000);
  isOnline = true;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(stored.files.map(({ name }) => name)).toEqual(['school.ps1', 'home.ps1']);
});
