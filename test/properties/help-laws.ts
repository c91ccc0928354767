// The laws of Help and of skipping (H4 to H6, T6), as checks on one state of a run.
import { expect } from 'vitest';
import { type Command, hasWeakness, type World } from '#domain';
import { listUnfixedCauses } from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import { getCauseText } from '#levels';
import {
  createObjectiveTracker,
  getActor,
  getClues,
  getInitialWorld,
  hidesCauses,
  type NextStep,
  type Session,
} from '#session';
import { describeApproach, describeClue } from '../../src/app/play/room/help/hint-text.ts';
import { startPacedRun } from '../support/paced-run.ts';

const copyOf = (session: Session): Session => session.fork(session.frame().world.now);

/** Leaves out the records that even a command without an effect adds to. */
const describeSystem = ({
  events: _events,
  seq: _seq,
  ledger: _ledger,
  rng: _rng,
  goal,
  ...system
}: World): string => serializeCanonical([system, goal.outcome, goal.closesBy]);

/** H5: the action of the third hint is accepted, and changes something. */
export function expectOpenAction(session: Session, command: Command): void {
  const copy = copyOf(session);
  expect(copy.submit(command, getActor(command)), command.type).toMatchObject({ ok: true });
  expect(describeSystem(copy.frame().world) === describeSystem(session.frame().world), command.type).toBe(
    false,
  );
}

/** H5 and H6: the first two hints are complete sentences about something open, and keep a case's causes hidden. */
export function expectTrueClues(session: Session, step: NextStep): void {
  const { world } = session.frame();
  const view = createObjectiveTracker(session).current();
  const clues = getClues(session, view, step) ?? expect.fail();
  const text = [describeClue(world, clues), describeApproach(world, clues, undefined)].join(' ');
  expect(text).not.toMatch(/\{\{|undefined|\b[a-z]+:[a-z]+\./);
  const weaknesses = clues.symptoms.flatMap((one) =>
    one.kind === 'problem' && one.problem.kind === 'weakness' && !one.problem.deviation ? one.problem : [],
  );
  expect(weaknesses.filter((one) => !hasWeakness(world, one))).toEqual([]);
  if (!hidesCauses(session)) {
    // A lab's own hints describe all of an objective's work, so they must go when a part of it is done.
    const isStarted = view?.need.kind === 'redundancyRestored' && view.progress.done > 0;
    if (isStarted && view.colleague === null) expect(clues.isAuthoredTrue).toBe(false);
    return;
  }
  expect(clues).toEqual(getClues(session, view, null));
  const start = getInitialWorld(session.level, session.seed);
  const problems = clues.symptoms.filter(({ kind }) => kind === 'problem');
  if (session.deeds().length === 0) expect(problems).toEqual([]);
  expect(problems).not.toContainEqual({
    kind: 'problem',
    problem: expect.objectContaining({ kind: 'fault' }),
  });
  expect(weaknesses.filter((one) => hasWeakness(start, one))).toEqual([]);
  const summaries = listUnfixedCauses(world).flatMap(
    ({ id }) => getCauseText(session.level.texts['en'] ?? expect.fail(), id).summary ?? [],
  );
  expect(summaries.filter((summary) => text.includes(summary))).toEqual([]);
}

const SKIPS = 6;
const RECOVERY =
  /^(users\.restored|node\.joined|group\.online|interface\.up|network\.communicationRegained)$/;

/** T6: two skips in a row do not stop at the same events, unless something has recovered in between. */
export function expectNoRepeatedStop(session: Session): void {
  const run = startPacedRun(copyOf(session));
  let previous = '';
  run.pacer.onSkipped(({ end, spanMs }) => {
    const { events, now } = run.world();
    const passed = events.filter(({ at }) => at > now - spanMs);
    const stop = passed.flatMap(({ at, type, subject }) => (at === now ? `${type} ${subject}` : [])).join();
    if (end === 'decision' && stop !== '' && !passed.some(({ type }) => RECOVERY.test(type)))
      expect(stop).not.toBe(previous);
    previous = stop;
  });
  for (let skips = 0; skips < SKIPS && run.world().goal.outcome === 'running'; skips++) run.skip();
}
