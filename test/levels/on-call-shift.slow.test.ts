import { describe, expect, it } from 'vitest';
import { type Command, listProposals, PROPOSAL_FAULT } from '#domain';
import { lostUserMs } from '#domain/selectors';
import {
  compareSolutionToAlternatives,
  createSession,
  findClosestMistake,
  findMistakes,
  followHelp,
  getParSoFar,
  listHandoverWeaknesses,
  runScript,
  type Session,
  slowToHumanPace,
} from '#session';
import { gradeDiagnosis } from '../../src/domain/run/incident/diagnosis.ts';
import { RandomPlayer } from '../properties/random-player.ts';
import { startVariant } from '../support/level-variants.ts';
import { closeWithCorrectReport, playShift, shiftIds } from '../support/real-time-shift.ts';
import { isFullSweep } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

const LEVEL = '49-on-call-shift';

/** Plays the reference solution with each command replaced by the result of `change`, or left out for null. */
function play(variant: string, change: (command: Command) => Command | null = (same) => same): Session {
  const session = startVariant(LEVEL, 'cached-address', variant);
  const steps = session.level.reference.flatMap((step) => {
    const command = change(step.command);
    return command === null ? [] : { ...step, command };
  });
  runScript(session, steps, session.level.setup.deadlineMs + 1);
  return session;
}

describe('level 49', () => {
  it('awards gold for waiting out the TTL and ignoring the false alarm (I-15, F2-64)', () => {
    const session = play('alarm-and-old-server');
    expect(session.level.reference.map(({ command }) => command.type)).toEqual([
      'shutDownOldServer',
      'onlineGroup',
      'removePart',
      'installPart',
      'postStatusUpdate',
    ]);
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(findClosestMistake(session)).toBeNull();
  });

  it('scores a shift with a weakness that remains in the wrap-up and has no quick fix', () => {
    const { session } = followHelp(new RandomPlayer(getBuiltInLevel(LEVEL), 2, 5).stray(5));
    expect(session.frame().world.now).toBeGreaterThan(session.level.setup.deadlineMs);
    expect(listHandoverWeaknesses(session).map(({ weakness }) => weakness)).toContain('exchangeVersion');
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'silver' });
  });

  it('withholds gold if the virus scanner is only stopped (K-2)', () => {
    const session = play('scanner-and-signature', (command) =>
      command.type === 'controlVirusScanner' ? { ...command, action: 'stop' } : command,
    );
    expect(session.report()).toMatchObject({ outcome: 'won', medal: 'silver', unfixedCauses: ['scanner'] });
  });

  it('is not completed if a failover only hides the offloading problem until the next one (K-48)', () => {
    const session = play('offloading-and-object', (command) =>
      command.type === 'disableOffloading' ? null : command,
    );
    expect(session.report()).toMatchObject({ outcome: 'lost', unfixedCauses: ['offloading'] });
    expect(lostUserMs(session.frame().world)).toBeGreaterThan(
      lostUserMs(play('offloading-and-object').frame().world),
    );
  });

  it.each([
    ['foreign-record', 'EVS1 Network Name', 'dnsRecord', 'correct'],
    ['foreign-record', 'EVS1 Network Name', 'dnsRegistration', 'correct'],
    ['wrong-record', 'EVS1 Network Name', 'dnsRecord', 'correct'],
    ['wrong-record', 'EVS1 Network Name', 'dnsRegistration', 'partial'],
  ] as const)('grades a report for %s that names %s and %s as %s', (variant, component, cause, grade) => {
    const { world } = startVariant(LEVEL, variant, 'memory-and-dns').frame();
    const incident = world.goal.incident && { ...world.goal.incident, diagnosis: { component, cause } };
    if (incident === undefined) throw new Error('Level 49 has no incident.');
    expect(gradeDiagnosis({ ...world, goal: { ...world.goal, incident } })?.grade).toBe(grade);
  });

  it('lists a common mistake for each of the three incidents', () => {
    const comparison = compareSolutionToAlternatives(startVariant(LEVEL, 'foreign-record', 'memory-and-dns'));
    expect(comparison?.tempting.map(({ id }) => id)).toEqual([
      'requires-dns',
      'moves-without-restart',
      'restarts-node',
    ]);
  });
});

const findCause = (session: Session, id: string) =>
  session.frame().world.goal.incident?.causes.find((cause) => cause.id === id);

const seeds = Array.from({ length: isFullSweep() ? 24 : 1 }, (_, index) => index + 1);

describe.each(shiftIds.flatMap((id) => seeds.map((seed) => [id, seed] as const)))(
  '%s in real time, seed %i',
  (id, seed) => {
    const start = () => createSession({ level: getBuiltInLevel(id), seed });

    it('awards gold for the reference solution, and asks for a diagnosis of each root cause', () => {
      const session = playShift(start());
      const budget = getParSoFar(session);
      const report = closeWithCorrectReport(session);
      const { world } = session.frame();
      const roots = world.goal.incident?.causes.filter(
        ({ role, occurredAt }) => role === 'root' && occurredAt !== null,
      );
      expect(report).toMatchObject({ medal: 'gold', floorUserMs: budget, diagnosis: { grade: 'correct' } });
      expect(report.diagnosis?.incidents).toHaveLength(roots?.length ?? -1);
      expect(listProposals(world)).toHaveLength(1);
      expect(findMistakes(session)).toEqual([]);
    });

    it('awards silver if the problem that follows from a wrong answer is left, and does not raise par', () => {
      const [right, wrong] = [playShift(start()), playShift(start(), { answer: 'wrong' })];
      const { lostUserMs, floorUserMs } = closeWithCorrectReport(right);
      const report = closeWithCorrectReport(wrong);
      expect(report).toMatchObject({ medal: 'silver', lostUserMs, floorUserMs });
      // The problem can also block a later repair, as a changed password keeps a restarted node from joining.
      const struckAt = findCause(wrong, PROPOSAL_FAULT)?.occurredAt ?? expect.fail();
      const isRepairedLater = (id: string) => (findCause(right, id)?.fixedAt ?? 0) > struckAt;
      expect(report.unfixedCauses?.filter((id) => !isRepairedLater(id))).toEqual([PROPOSAL_FAULT]);
    });
  },
);

it('includes the time of a copy in par, so that a human pace earns gold in real time', () => {
  const start = () => startVariant(LEVEL, 'cached-address', 'battery-and-drive');
  const script = slowToHumanPace(playShift(start()));
  const paced = closeWithCorrectReport(playShift(start(), { script }));
  expect(paced.medal).toBe('gold');
  // Moving the backup file of 79 GB keeps 500 users waiting for 20 minutes.
  expect((paced.floorUserMs ?? 0) / 500 / 60_000).toBeGreaterThan(20);
  expect(paced.floorUserMs).toBe(play('battery-and-drive').report().floorUserMs);
});
