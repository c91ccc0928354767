import { expect, it } from 'vitest';
import { recordSolutionSteps, validateLevel } from '#authoring';
import type { Command } from '#domain';
import type { LevelWithFaultyRuns } from '#levels';
import { compileSteps, LevelErrorCollector } from '#levels';
import { createSession, runScript, type Session } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

/** Plays the reference solution and submits every command as a trainee. */
function playAsTrainee(level: LevelWithFaultyRuns, seed: number): Session {
  const session = createSession({ level, seed });
  const traineeSession: Session = {
    ...methodsOf(session),
    submit: (command: Command) => session.submit(command, 'trainee:1'),
  };
  runScript(traineeSession, level.reference, level.setup.deadlineMs + 1);
  return session;
}

const methodsOf = (session: Session): Session => ({
  ...session,
  frame: () => session.frame(),
  query: (command) => session.query(command),
  advanceTo: (at) => session.advanceTo(at),
  nextEventAt: () => session.nextEventAt(),
});

it.each(['02-two-of-everything', '05-a-log-that-lies', '18-back-from-the-floppy'])(
  "a solution recorded in %s wins on other seeds, regardless of the fault's target",
  (id) => {
    const level = getBuiltInLevel(id);
    const steps = recordSolutionSteps(playAsTrainee(level, 7));
    const errors = new LevelErrorCollector(() => ({ file: '', line: 1, column: 1 }));
    const reference = compileSteps([...steps], [], errors);
    const { faults } = validateLevel({ ...level, reference, blunders: [] }, { seeds: 8, deepSeeds: 1 });
    expect(faults.filter(({ code }) => code !== 'noMedal')).toEqual([]);
  },
);
