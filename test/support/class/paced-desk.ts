import { onTestFinished, vi } from 'vitest';
import { type ClassSpeed, Desk } from '#classroom';
import type { Session } from '#session';
import { InstructorControlledPacer } from '../../../src/app/classroom/trainee/instructor-controlled-pacer.ts';
import { INITIAL_DESK_STATE } from '../../../src/app/platform/store/stored-seat.ts';

const FRAME_MS = 20;

/** Runs a session in a class with fake timers. Use `vi.advanceTimersByTime` to let real time pass. */
export function createPacedDesk(session: Session, hasSharedClock: boolean, saved = INITIAL_DESK_STATE) {
  if (!vi.isFakeTimers()) vi.useFakeTimers();
  const desk = new Desk(session, saved, () => {}, Date.now);
  const schedule = (callback: () => void) => {
    const timer = setTimeout(callback, FRAME_MS);
    return () => clearTimeout(timer);
  };
  const pacer = new InstructorControlledPacer(desk, { now: Date.now, schedule }, hasSharedClock);
  onTestFinished(() => {
    pacer.stop();
    vi.useRealTimers();
  });
  /** Sets the speed of the class, as if the instructor had done so `agoMs` ago. */
  const setClassSpeed = (pace: ClassSpeed, agoMs = 0) => {
    const { have } = desk.getSavedState();
    const n = have + 1;
    const order = { n, id: `pace-${n}`, to: 'all', at: null, given: Date.now() - agoMs, pace } as const;
    desk.receiveCommands({ t: 'orders', after: have, upTo: n, orders: [order] });
  };
  return { desk, pacer, setClassSpeed };
}
