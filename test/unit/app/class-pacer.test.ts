import { expect, it, vi } from 'vitest';
import type { SavedDeskState } from '#classroom';
import { isWrappingUp } from '#domain/selectors';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { sessionBeforeWrapUp } from '../../support/cases.ts';
import { createPacedDesk } from '../../support/class/paced-desk.ts';

const CASE = '31-half-the-house';

it('runs a self-paced desk at the selected speed', () => {
  const session = createSession({ level: getBuiltInLevel(CASE), seed: 1 });
  createPacedDesk(session, false).pacer.setPace(1);
  vi.advanceTimersByTime(10_000);
  expect(session.frame().world.now).toBeGreaterThanOrEqual(9900);
});

it('leaves the shared clock for the wrap-up, but still obeys a pause', () => {
  const session = sessionBeforeWrapUp(CASE, 1);
  const now = () => session.frame().world.now;
  const { pacer, setClassSpeed } = createPacedDesk(session, true);
  setClassSpeed(60);
  vi.advanceTimersByTime(120_000);
  expect([isWrappingUp(session.frame().world), pacer.isLed.get(), pacer.pace()]).toEqual([true, false, 1]);

  setClassSpeed('paused');
  vi.advanceTimersByTime(1000);
  const pausedAt = now();
  vi.advanceTimersByTime(10_000);
  expect([now(), pacer.isLed.get()]).toEqual([pausedAt, true]);
});

it('returns to the shared clock if the trainee undoes the repair', () => {
  const session = sessionBeforeWrapUp(CASE, 1);
  const { pacer, setClassSpeed } = createPacedDesk(session, true);
  setClassSpeed(60);
  vi.advanceTimersByTime(10_000);
  session.takeBack(1);
  vi.advanceTimersByTime(2000);
  expect([session.frame().world.now, pacer.isLed.get()]).toEqual([12_000 * 60, true]);
});

it('starts the run of a late joiner at its beginning, with the same schedule of faults', () => {
  const session = createSession({ level: getBuiltInLevel(CASE), seed: 1 });
  const { desk } = createPacedDesk(session, true);
  const fault = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  const common = { to: 'all', given: Date.now() - 30_000 } as const;
  const orders = [
    { ...common, n: 1, id: 'fault', at: 90_000, do: fault },
    { ...common, n: 2, id: 'pace', at: null, pace: 60 },
  ] as const;
  desk.receiveCommands({ t: 'orders', after: 0, upTo: 2, orders });
  vi.advanceTimersByTime(2000);
  expect(session.frame().world.now).toBe(120_000);
  expect(session.log()).toMatchObject([{ at: 90_000, command: fault }]);
});

it('counts an absence on a shared clock, but begins a restarted run at 0:00', () => {
  const open = (saved?: SavedDeskState) =>
    createPacedDesk(createSession({ level: getBuiltInLevel(CASE), seed: 1 }), true, saved);
  const { desk, setClassSpeed } = open();
  setClassSpeed(1, 600_000);
  vi.advanceTimersByTime(5000);
  const dueTimes = [desk.getSavedState(), desk.getRestartState()].map((saved) => open(saved).desk.dueTime());
  expect(dueTimes).toEqual([5000, 0]);
});
