import { type Command, type Design, findLatestAttempt, readDesign } from '#domain';
import type { SaveFile } from '#session';
import { type CompactRun, NO_HASH } from './compact-run.ts';

const load = (design: Design): Command => ({ type: 'loadDesign', design });

/**
 * Lists shorter runs that can replace a challenge's editing history, most complete first. Each keeps the design
 * that decides the grade. The list is empty for any other level.
 */
export function listCondensedRuns(save: SaveFile): readonly CompactRun[] {
  const { levelId, levelHash, simVersion, seed, world } = save;
  const { challenge, outcome } = world.goal;
  if (challenge === undefined || (outcome !== 'running' && challenge.submitted === null)) return [];
  const toRun = (commands: readonly Command[]): CompactRun => {
    const log = commands.map((command) => [0, command] as const);
    return [levelId, levelHash, simVersion, seed, 0, NO_HASH, 0, log];
  };
  if (challenge.submitted !== null) return [toRun([load(challenge.submitted), { type: 'submitDesign' }])];
  const attempt = findLatestAttempt(world);
  const current = load(readDesign(world));
  if (attempt === undefined) return [toRun([current])];
  const tested: readonly Command[] = [load(attempt.design), { type: 'testDesign' }];
  return [toRun([...tested, current]), toRun(tested)];
}
