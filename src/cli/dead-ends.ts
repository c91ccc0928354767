import { type DeadEnd, findDeadEnds } from '#authoring';
import { describeCommand, describeMissingPart, describeReason } from '#content';
import { translateEnglish } from '#courseware/translate';
import type { LevelWithFaultyRuns } from '#levels';
import type { Obstacle, Retreat } from '#session';
import type { Output } from './output.ts';

const SEED = 1;

const describeState = ({ kind, name }: DeadEnd): string =>
  ({
    omitted: `Without step ${name} of the solution`,
    faulty: `After the faulty run "${name}"`,
    late: `After ${name} minutes without an action`,
  })[kind];

function describeObstacle(obstacle: Obstacle): string {
  if (obstacle.kind === 'rejected')
    return `"${describeCommand(obstacle.command, translateEnglish)}" is rejected: ${describeReason(obstacle.verdict, translateEnglish)}`;
  if (obstacle.kind !== 'unmet') return translateEnglish(`hints:obstacle.${obstacle.kind}`, {});
  const part = obstacle.part === undefined ? '' : ` ${describeMissingPart(obstacle.part, translateEnglish)}`;
  return `The objective "${obstacle.objective}" cannot be met.${part}`;
}

function describeRetreat(retreat: Retreat | null): string {
  if (retreat === null) return 'Help does not complete the level.';
  const count = retreat.kind === 'undo' ? retreat.to.undone.length : null;
  const way =
    count === null
      ? 'a restart'
      : count === 0
        ? 'a return to an earlier time'
        : `an undo (actions: ${count})`;
  return `Help needs ${way}. ${describeObstacle(retreat.obstacle)}`;
}

/** Reports the mistaken states from which a trainee must go back. Only the author knows whether that is intended. */
export function reportDeadEnds(level: LevelWithFaultyRuns, output: Output): void {
  const found = findDeadEnds(level, SEED);
  if (found === null) return;
  const { stateCount, deadEnds } = found;
  output.line(`  Mistaken states on seed ${SEED}: ${stateCount}, dead ends: ${deadEnds.length}`);
  for (const one of deadEnds)
    output.line(`  Dead end: ${describeState(one)}, ${describeRetreat(one.retreat)}`);
}
