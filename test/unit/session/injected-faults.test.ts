import { describe, expect, it } from 'vitest';
import { type Command, type FaultKind, type FaultTarget, listOwnOutages } from '#domain';
import { countUsersDown, listInjectedFaults } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, instantiateLevel, reportAsItStands, runScript, type Session } from '#session';
import { sumLoss } from '../../../src/session/scoring/allowances.ts';
import { sumRepairOutages } from '../../../src/session/scoring/injected-par.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { correctReportFor, wrappingUpSession } from '../../support/cases.ts';
import { startVariant } from '../../support/level-variants.ts';

const CASE = '28-the-red-light';
const level = getBuiltInLevel(CASE);
/** NODE2 is unplugged from the network, and the level's later fault clears without a repair. */
const seed =
  Array.from({ length: 500 }, (_, index) => index).find(
    (one) => instantiateLevel(level, one).drawn?.join() === 'plug,service-crash',
  ) ?? expect.fail();
const owner = { kind: 'ownerOfEvs' } as const;

const wait = (session: Session, count: number) =>
  session.advanceTo(ms(session.frame().world.now + minutes(count)));
const ownerName = (session: Session) => {
  const { entities } = session.frame().world;
  const group = Object.values(entities.group).find(({ name }) => name === 'EVS1');
  return (group && entities.node[group.owner]?.name) ?? '';
};

function act(session: Session, command: Command, thenMinutes = 0): void {
  const isInstructors = command.type === 'injectFault' || command.type === 'healFault';
  expect(session.submit(command, isInstructors ? 'instructor' : undefined), command.type).toMatchObject({
    ok: true,
  });
  wait(session, thenMinutes);
}

const inject = (session: Session, fault: FaultKind, target: FaultTarget, thenMinutes: number) =>
  act(session, { type: 'injectFault', fault, target }, thenMinutes);

const plugInNode2 = { type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic1', to: 'LAN-SW1/3' } as const;

/** Returns a healthy cluster in its wrap-up, so that no planned fault interferes. */
function repairedCase(): Session {
  const session = wrappingUpSession(CASE, seed);
  wait(session, 3);
  return session;
}

describe('an injected fault that hits the only working node', () => {
  /** The standby node is unplugged from the start, so the outage lasts until the trainee acts. */
  function play(thinkMinutes: number): Session {
    const session = createSession({ level, seed });
    inject(session, 'hang', owner, thinkMinutes);
    act(session, { type: 'holdPowerButton', device: 'NODE1' });
    act(session, { type: 'pressPowerButton', device: 'NODE1' }, 10);
    act(session, plugInNode2);
    act(session, { type: 'startClusterService', node: 'NODE2' }, 110);
    return session;
  }

  it.each([
    [9, 'gold'],
    [14, 'silver'],
  ])('has its own diagnosis allowance: %i minutes earn %s', (thinkMinutes, medal) => {
    expect(reportAsItStands(play(thinkMinutes)).medal).toBe(medal);
  });
});

it('accepts either the injected fault or the level’s own cause as the diagnosis', () => {
  const session = repairedCase();
  const node = ownerName(session);
  inject(session, 'hang', owner, 5);
  const grade = (report: Command) => {
    const closed = session.fork(session.frame().world.now);
    act(closed, report, 10);
    return closed.report().diagnosis;
  };
  const name = (component: string, cause: 'windowsHang' | 'mailLoop') =>
    grade({ type: 'closeIncident', component, cause });
  expect(name(node, 'windowsHang')).toMatchObject({ grade: 'correct', isInjected: true });
  expect(grade(correctReportFor(session))?.grade).toBe('correct');
  expect([name('DC1', 'windowsHang')?.grade, name('DC1', 'mailLoop')?.grade]).toEqual([
    'partial',
    'incorrect',
  ]);
});

it('covers the moves that a repair needs, but no further outage', () => {
  const session = repairedCase();
  const [first, second] = ownerName(session) === 'NODE1' ? ['NODE1', 'NODE2'] : ['NODE2', 'NODE1'];
  const move = (to = '') => act(session, { type: 'moveGroup', group: 'EVS1', to }, 3);
  for (const to of [second, first]) move(to);
  inject(session, 'filterDriver', owner, 1);
  move(second);
  move(first);
  expect(reportAsItStands(session).medal).toBe('gold');
  act(session, { type: 'offlineGroup', group: 'EVS1' }, 1);
  act(session, { type: 'onlineGroup', group: 'EVS1' }, 3);
  expect(reportAsItStands(session).medal).not.toBe('gold');
});

describe('a withdrawal', () => {
  const evs = { kind: 'evs', evs: 'EVS1' } as const;

  it('covers all the downtime of its fault', () => {
    const medals = [true, undefined].map((withdraws) => {
      const session = repairedCase();
      inject(session, 'logDriveFull', evs, 30);
      expect(countUsersDown(session.frame().world)).toBeGreaterThan(0);
      act(session, {
        type: 'healFault',
        fault: 'logDriveFull',
        target: evs,
        ...(withdraws && { withdraws }),
      });
      act(session, { type: 'offlineGroup', group: 'EVS1' }, 2);
      act(session, { type: 'onlineGroup', group: 'EVS1' }, 3);
      return reportAsItStands(session).medal;
    });
    expect(medals).toEqual(['gold', 'bronze']);
  });

  it('keeps the data of a degraded RAID set that its drive fault has stopped', () => {
    const session = startVariant('62-degraded-array', 'miscounted', 'first-supply');
    const target = { kind: 'part', part: 'ARRAY1/bay4' } as const;
    inject(session, 'part', target, 20);
    expect(countUsersDown(session.frame().world)).toBe(400);
    act(session, { type: 'healFault', fault: 'part', target, withdraws: true }, 1);
    act(session, { type: 'enableArrayDisk', disk: 2 }, 1);
    act(session, { type: 'onlineGroup', group: 'EVS1' }, 3);
    runScript(session, session.level.reference, session.level.setup.deadlineMs + 1);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold', dataLoss: false });
  });

  it('repairs the node that was hit after the group has left it, and nothing that was not injected', () => {
    const session = repairedCase();
    const withdrawal = { type: 'healFault', fault: 'filterDriver', target: owner, withdraws: true } as const;
    expect(session.submit(withdrawal, 'instructor').ok).toBe(false);
    const hit = ownerName(session);
    inject(session, 'filterDriver', owner, 1);
    act(session, { type: 'moveGroup', group: 'EVS1', to: hit === 'NODE1' ? 'NODE2' : 'NODE1' }, 3);
    act(session, withdrawal);
    const { world } = session.frame();
    expect(listInjectedFaults(world)).toMatchObject([{ hit, isWithdrawn: true }]);
    expect(world.events.findLast(({ type }) => type === 'fault.healed')?.subject).toBe(hit);
  });
});

describe('an injected part fault in a level without a spares cart', () => {
  function replace(session: Session, part: string, kind: 'hba' | 'supply', thenMinutes: number): void {
    act(session, { type: 'removePart', part }, 1);
    act(session, { type: 'orderPart', kind }, 20);
    act(session, { type: 'installPart', part }, thenMinutes);
  }

  it('covers the moves around a card swap, and is a correct diagnosis', () => {
    const session = repairedCase();
    const [first, second] = ownerName(session) === 'NODE1' ? ['NODE1', 'NODE2'] : ['NODE2', 'NODE1'];
    const move = (to = '') => act(session, { type: 'moveGroup', group: 'EVS1', to }, 3);
    for (const to of [second, first]) move(to);
    const before = sumRepairOutages(session.frame().world);
    inject(session, 'part', { kind: 'part', part: `${first}/hba1` }, 1);
    move(second);
    act(session, { type: 'shutDownComputer', node: first }, 3);
    replace(session, `${first}/hba1`, 'hba', 3);
    act(session, { type: 'pressPowerButton', device: first }, 8);
    move(first);
    const { world } = session.frame();
    expect(listInjectedFaults(world)).toMatchObject([{ repairedAt: expect.any(Number) }]);
    expect(sumRepairOutages(world) - before).toBe(sumLoss(listOwnOutages(world).slice(-2)));
    act(session, { type: 'closeIncident', component: first, cause: 'hardwareFailure' }, 10);
    expect(session.report()).toMatchObject({
      medal: 'gold',
      diagnosis: { grade: 'correct', isInjected: true },
    });
  });

  it.each(['cableUnplugged', 'hardwareFailure'] as const)('accepts %s for a failed cable', (cause) => {
    const session = repairedCase();
    inject(session, 'part', { kind: 'part', part: 'NODE1/nic2/cable' }, 1);
    act(session, { type: 'closeIncident', component: 'NODE1', cause }, 10);
    expect(session.report().diagnosis?.grade).toBe('correct');
  });

  it.each([
    [8, 'gold'],
    [20, 'silver'],
  ])(
    'covers the delivery while users are down: a diagnosis of %i minutes earns %s',
    (thinkMinutes, medal) => {
      const session = repairedCase();
      inject(session, 'part', { kind: 'part', part: 'LAN-SW1/psu1' }, thinkMinutes);
      expect(countUsersDown(session.frame().world)).toBeGreaterThan(0);
      replace(session, 'LAN-SW1/psu1', 'supply', 10);
      expect(reportAsItStands(session).medal).toBe(medal);
    },
  );
});
