import { describe, expect, it } from 'vitest';
import {
  type Disclosure,
  fullDisclosure,
  getClusterSnapshot,
  getLevelDisclosure,
  hasVisibleChange,
} from '#cluster-view';
import { minutes, ms } from '#kernel';
import { createPacer, createSession, type PacerHost, type Session } from '#session';
import { createPacerHost } from '../../../src/app/game/pacer-host.ts';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';
import { playStory } from '../../support/cluster-stories.ts';
import { sessionNearEvent } from '../../support/screens/session-fixtures.ts';

/** Creates a host with a manually advanced clock and at most one pending callback. */
function fakeHost() {
  let now = 1_000;
  let waiting: (() => void) | null = null;
  const host: PacerHost = {
    now: () => now,
    schedule: (callback) => {
      waiting = callback;
      return () => {
        if (waiting === callback) waiting = null;
      };
    },
  };
  const frame = (elapsed: number) => {
    now += elapsed;
    const callback = waiting;
    waiting = null;
    callback?.();
  };
  return { host, frame, isWaiting: () => waiting !== null };
}

function start(level = getFirstLevel()) {
  const session = createSession({ level, seed: 1 });
  const fake = fakeHost();
  return { session, ...fake, pacer: createPacer(session, fake.host) };
}

describe('stepping while internals are hidden', () => {
  const consoles: Disclosure = { ...fullDisclosure, internals: false };
  const alarms = { ...consoles, resources: false, nlbStates: false };
  const none = { ...alarms, clusterStates: false };

  /** Steps through a partition, and returns the time and the cluster view at each stop before the limit. */
  function listStops(disclosure: Disclosure) {
    const [session = expect.unreachable()] = playStory('partition');
    const { host, frame } = fakeHost();
    const pacer = createPacer(session, { ...host, endsStep: (a, b) => hasVisibleChange(a, b, disclosure) });
    const look = () => {
      const { world } = session.frame();
      return { at: world.now, model: getClusterSnapshot(world, disclosure).model };
    };
    const stops = [look()];
    for (;;) {
      pacer.setPace('step');
      frame(16);
      if (look().at - (stops.at(-1)?.at ?? 0) === 60_000) return stops;
      stops.push(look());
    }
  }

  it.each(Object.entries({ consoles, alarms, none }))(
    'stops only at visible changes: %s',
    (_, disclosure) => {
      const stops = listStops(disclosure);
      expect(stops.length).toBeGreaterThan(1);
      for (const [index, { model }] of stops.entries()) expect(model).not.toEqual(stops[index - 1]?.model);
    },
  );

  it('stops at a change in the rack even if the cluster is not monitored', () => {
    const [session = expect.unreachable()] = playStory('power-loss');
    const before = session.frame().world;
    session.submit({ type: 'shutDownComputer', node: 'NODE2' });
    expect(hasVisibleChange(before, session.frame().world, none)).toBe(true);
  });
});

describe('the pacer', () => {
  it('starts paused and does not advance time', () => {
    const { session, isWaiting, pacer } = start();
    expect(pacer.pace()).toBe('paused');
    expect(isWaiting()).toBe(false);
    expect(session.frame().world.now).toBe(0);
  });

  it('advances at the selected speed, every 100 ms while idle', () => {
    const { session, frame, pacer } = start();
    pacer.setPace(10);
    frame(50);
    expect(session.frame().world.now).toBe(0);
    frame(50);
    expect(session.frame().world.now).toBe(1_000);
    pacer.setPace(60);
    frame(100);
    expect(session.frame().world.now).toBe(7_000);
  });

  it('loses no time to rounding at quarter speed', () => {
    const { session, frame, pacer } = start();
    pacer.setPace(0.25);
    for (let count = 0; count < 400; count++) frame(103);
    expect(session.frame().world.now).toBe(10_300);
  });

  it('steps at most 60 seconds if no state changes, and then pauses', () => {
    const { session, frame, pacer } = start();
    pacer.setPace(10);
    pacer.setPace('step');
    frame(16);
    expect(session.frame().world.now).toBe(60_000);
    expect(pacer.pace()).toBe('paused');
  });

  it('pauses after a skip that interrupts a step', () => {
    const { frame, pacer } = start();
    pacer.setPace('step');
    pacer.setPace('nextEvent');
    frame(16);
    expect(pacer.pace()).toBe('paused');
  });

  it('limits how much time it catches up after a stall', () => {
    const { session, frame, pacer } = start();
    pacer.setPace(1);
    frame(60_000);
    expect(session.frame().world.now).toBe(250);
  });

  it('pauses while the page is hidden and does not catch up afterward', () => {
    const { session, frame, isWaiting, pacer } = start();
    pacer.setPace(1);
    pacer.setHidden(true);
    expect(isWaiting()).toBe(false);
    frame(10_000);
    pacer.setHidden(false);
    frame(100);
    expect(session.frame().world.now).toBe(100);
  });

  it('skips to the next event and then restores the previous speed', () => {
    const { session, frame, pacer } = start();
    session.submit({ type: 'connectCable', cableKind: 'power', from: 'NODE1/psu1', to: 'PDU-A/out2' });
    session.submit({ type: 'pressPowerButton', device: 'NODE1' });
    pacer.setPace('nextEvent');
    for (let count = 0; count < 100 && pacer.pace() === 'nextEvent'; count++) frame(16);
    expect(pacer.pace()).toBe('paused');
    expect(session.frame().events.some((event) => event.type === 'computer.started')).toBe(true);
    expect(session.frame().world.now).toBe(session.level.setup.timing.bootMs);
  });

  it('skips at most five minutes if only the end of the level is scheduled', () => {
    const { session, frame, pacer } = start();
    for (const jumps of [1, 2]) {
      pacer.setPace('nextEvent');
      for (let count = 0; count < 1_000 && pacer.pace() === 'nextEvent'; count++) frame(16);
      expect(session.frame().world.now).toBe(jumps * minutes(5));
    }
    expect(session.frame().world.goal.outcome).toBe('running');
  });

  it('skips at most five minutes during an outage with no recovery in progress', () => {
    const level = loadLevel('25-the-one-that-stays');
    if (!level.ok) throw new Error('the level cannot be loaded');
    const { session, frame, pacer } = start(level.value);
    for (const device of ['NODE1', 'NODE2']) session.submit({ type: 'holdPowerButton', device });
    const jump = (): number => {
      const from = session.frame().world.now;
      pacer.setPace('nextEvent');
      for (let count = 0; count < 1_000 && pacer.pace() === 'nextEvent'; count++) frame(16);
      return session.frame().world.now - from;
    };
    session.advanceTo(minutes(10));
    expect(jump()).toBe(minutes(5));
    expect(jump()).toBe(minutes(5));
    expect(session.frame().world.goal.outcome).toBe('running');
    session.submit({ type: 'pressPowerButton', device: 'NODE1' });
    jump();
    expect(session.frame().world.ledger.open).toEqual({});
  });

  describe('when a server loses power', () => {
    /** Starts five seconds before the fault and runs until the speed changes, for at most 60 frames. */
    function runThroughFault(pace: 10 | 60 | 'nextEvent', slowsDown = true) {
      const session = sessionNearEvent('fault.struck', -5_000);
      const { host, frame } = fakeHost();
      const pacer = createPacer(session, host);
      const slowdowns: string[] = [];
      pacer.onSlowedDown(({ type }) => slowdowns.push(type));
      pacer.setSlowsDown(slowsDown);
      if (pace === 'nextEvent') pacer.setPace(60);
      pacer.setPace(pace);
      for (let count = 0; count < 60 && pacer.pace() === pace; count++) frame(100);
      return { session, pacer, frame, told: slowdowns };
    }
    const hasFailed = (session: Session) =>
      session.frame().events.some(({ type }) => type === 'computer.died');

    it('slows to real time immediately and reports user impact as the most important event', () => {
      for (const pace of [10, 60] as const) {
        const { session, pacer, told: slowdowns } = runThroughFault(pace);
        expect(pacer.pace()).toBe(1);
        expect(slowdowns).toEqual(['users.lost']);
        expect(hasFailed(session)).toBe(true);
      }
    });

    it('continues in real time if a skip ends at the failure', () => {
      const { session, pacer, told: slowdowns } = runThroughFault('nextEvent');
      expect(hasFailed(session)).toBe(true);
      expect(pacer.pace()).toBe(1);
      expect(slowdowns).toEqual(['users.lost']);
    });

    it.each([0.25, 'nextEvent'] as const)('stays at quarter speed after a failure at pace %s', (pace) => {
      const session = sessionNearEvent('fault.struck', -1_000);
      const { host, frame } = fakeHost();
      const pacer = createPacer(session, host);
      pacer.setPace(0.25);
      pacer.setPace(pace);
      for (let count = 0; count < 60; count++) frame(100);
      expect(session.frame().world.events.some(({ type }) => type === 'computer.died')).toBe(true);
      expect(pacer.pace()).toBe(0.25);
    });

    it('steps to exactly the timestamps at which a statechart changes state', () => {
      const states = (session: Session) =>
        JSON.stringify(Object.values(session.frame().world.charts).map(({ value }) => value));
      const reference = sessionNearEvent('fault.struck', -1_000);
      const expected: number[] = [];
      while (expected.length < 10) {
        const before = states(reference);
        reference.advanceTo(reference.nextEventAt() ?? expect.unreachable());
        if (states(reference) !== before) expected.push(reference.frame().world.now);
      }
      const session = sessionNearEvent('fault.struck', -1_000);
      const { host, frame } = fakeHost();
      const pacer = createPacer(session, host);
      const stops = expected.map(() => {
        pacer.setPace('step');
        frame(16);
        expect(pacer.pace()).toBe('paused');
        return session.frame().world.now;
      });
      expect(stops).toEqual(expected);
      expect(session.hash()).toBe(reference.hash());
    });

    it('slows down only once, so the trainee can speed through the failover', () => {
      const { session, pacer, frame, told: slowdowns } = runThroughFault(60);
      pacer.setPace(60);
      for (let count = 0; count < 30; count++) frame(100);
      expect(pacer.pace()).toBe(60);
      expect(slowdowns).toHaveLength(1);
      expect(session.frame().world.events.some(({ type }) => type === 'group.failingOver')).toBe(true);
    });

    it('maintains its speed if automatic slowdown is disabled', () => {
      const { session, pacer, told: slowdowns } = runThroughFault(60, false);
      expect(pacer.pace()).toBe(60);
      expect(slowdowns).toEqual([]);
      expect(session.frame().world.events.some(({ type }) => type === 'users.lost')).toBe(true);
    });

    it("does not affect the run's log or hash", () => {
      const at = (session: Session) => session.frame().world.now;
      const slowed = runThroughFault(60).session;
      const fullSpeed = runThroughFault(60, false).session;
      slowed.advanceTo(at(fullSpeed));
      expect(slowed.log()).toEqual(fullSpeed.log());
      expect(slowed.hash()).toBe(fullSpeed.hash());
    });
  });

  it("does not slow down for the effects of the trainee's own commands", () => {
    const session = sessionNearEvent('fault.struck', -5_000);
    const { host, frame } = fakeHost();
    const pacer = createPacer(session, host);
    const slowdowns: string[] = [];
    pacer.onSlowedDown(({ type }) => slowdowns.push(type));
    session.submit({ type: 'shutDownComputer', node: 'NODE1' });
    pacer.setPace(60);
    frame(80);
    expect(slowdowns).toEqual([]);
    expect(pacer.pace()).toBe(60);
  });

  it('cancels its callback and pauses when stopped', () => {
    const { isWaiting, pacer } = start();
    pacer.setPace(60);
    pacer.stop();
    expect(isWaiting()).toBe(false);
    expect(pacer.pace()).toBe('paused');
  });
});

describe('skipping ahead in a level that hides its causes', () => {
  it.each(['37-half-an-hour', '33-all-lamps-green', '63-dead-storage-path'])(
    'stops at every alert of %s, and never at a change that nothing shows',
    (id) => {
      const session = createSession({ level: getBuiltInLevel(id), seed: 4711 });
      const disclosure = getLevelDisclosure(session.level, false);
      const { host, frame } = fakeHost();
      const { endsStep, listAlerts = () => [] } = createPacerHost(session.level, disclosure, () => false);
      const pacer = createPacer(session, { ...host, endsStep, listAlerts });
      const stops: number[] = [];
      /** A failover has alerts of its own, which are stages of the wait for it. */
      const waits: (readonly [number, number])[] = [];
      pacer.onSkipped(({ plan, spanMs }) => {
        const { now } = session.frame().world;
        if (['work', 'recovery'].includes(plan.destination.kind)) waits.push([now - spanMs, now]);
      });
      while (stops.length < 40 && session.frame().world.goal.outcome === 'running') {
        pacer.setPace('nextEvent');
        while (pacer.pace() === 'nextEvent') frame(16);
        stops.push(session.frame().world.now);
      }
      const { world } = session.frame();
      const messages = listAlerts(world)
        .map(({ at }) => at)
        .filter((at) => at > 0 && at <= world.now);
      expect(messages.length).toBeGreaterThan(0);
      const isInWait = (at: number) => waits.some(([from, to]) => from < at && at < to);
      expect(stops).toEqual(expect.arrayContaining(messages.filter((at) => !isInWait(at))));
      const colleagues = world.events.filter(({ type, at }) => type === 'colleague.acted' && at > 0);
      const isUnseen = (at: number) =>
        !messages.includes(at) &&
        !hasVisibleChange(
          session.fork(ms(at - 1)).frame().world,
          session.fork(ms(at)).frame().world,
          disclosure,
        );
      expect(colleagues.filter(({ at }) => stops.includes(at) && isUnseen(at))).toEqual([]);
    },
  );
});
