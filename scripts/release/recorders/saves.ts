import { QUARTER_MS } from '#domain';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  createSession,
  getOutcome,
  playYear,
  restoreSessionFromLog,
  runScript,
  type Session,
  scriptedOperator,
} from '#session';
import { loadLevelOrThrow, toPlayableLevel } from '../../../src/courseware/level-json.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { startYear } from '../../../test/support/years.ts';
import { writeJsonFixture } from './recording.ts';

/** Records each level halfway through its solution and at its end, and a year in its last quarter and at its end. */
export function record(folder: string): void {
  for (const [index, id] of listBuiltInLevelIds().entries()) {
    const session = createSession({ level: toPlayableLevel(loadLevelOrThrow(id)), seed: index + 1 });
    const { reference, setup } = session.level;
    runScript(session, reference, setup.deadlineMs + 1);
    const middle = rewindHalfway(session);
    const steps = reference.slice(middle.log().length).map(toCommandFileStep);
    writeJsonFixture(folder, `${id}.middle`, middle.save());
    if (steps.length > 0) writeJsonFixture(folder, `${id}.rest`, { steps });
    writeJsonFixture(folder, `${id}.end`, session.save());
  }
  const year = startYear(4);
  writeJsonFixture(folder, 'year-running', playYear(year, scriptedOperator, 3.5 * QUARTER_MS).save());
  writeJsonFixture(folder, 'year-finished', playYear(year, scriptedOperator).save());
}

function rewindHalfway(session: Session): Session {
  const log = session.log();
  const half = Math.floor(log.length / 2);
  const middle = session.fork(log[half]?.at ?? ms(1000));
  if (getOutcome(middle) === 'running') return middle;
  // All commands of the second half can have the same time, as in a design challenge.
  return restoreSessionFromLog(session.level, session.seed, log.slice(0, half), log[half - 1]?.at ?? ms(0));
}

const formatDuration = (durationMs: number) => `${Math.ceil(durationMs / 1000)}s`;

function toCommandFileStep(step: CompiledLevel['reference'][number]) {
  const { name, waitMs, patienceMs, untilObjective, untilFault, command } = step;
  return {
    ...(name !== '' && { name }),
    ...(waitMs !== 0 && { wait: formatDuration(waitMs) }),
    ...(patienceMs !== 0 && { patience: formatDuration(patienceMs) }),
    ...(untilObjective !== null && { untilObjective }),
    ...(untilFault !== undefined && { untilFault }),
    do: command,
  };
}
