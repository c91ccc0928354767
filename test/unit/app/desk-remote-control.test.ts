import { expect, it, onTestFinished, vi } from 'vitest';
import { CONTROL_LEASE_MS } from '#classroom';
import { DeskRemoteControl } from '../../../src/app/classroom/instructor/watch/desk-remote-control.ts';

function watch() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const calls: string[] = [];
  const control = new DeskRemoteControl(
    async ({ lend }) => calls.push(lend ? 'request' : 'release'),
    async () => calls.push('renew'),
    null,
  );
  control.start();
  return { calls, control };
}

it('holds a lease from before the request until the page closes', async () => {
  const { calls, control } = watch();
  await control.setRequested(true);
  control.update({ isLent: true, have: 2 });
  vi.advanceTimersByTime(CONTROL_LEASE_MS / 2);
  control.close();
  vi.advanceTimersByTime(CONTROL_LEASE_MS);
  expect(calls).toEqual(['renew', 'request', 'renew', 'renew', 'release']);
});

it('sends nothing for a desk that is only watched', () => {
  const { calls, control } = watch();
  vi.advanceTimersByTime(CONTROL_LEASE_MS);
  control.close();
  expect(calls).toEqual([]);
});
