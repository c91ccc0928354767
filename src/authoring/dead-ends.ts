import type { LevelWithFaultyRuns } from '#levels';
import { canPlanHelp, createSession, followHelp, type Retreat } from '#session';
import { listMistakenStates, type MistakenState } from './mistaken-states.ts';

/** A mistaken state that no repair completes. `retreat` is null if Help did not finish the run and gave no reason. */
export interface DeadEnd extends Pick<MistakenState, 'kind' | 'name'> {
  readonly retreat: Retreat | null;
}

/** Follows Help from each mistaken state of a level. Returns null if Help cannot plan for the level. */
export function findDeadEnds(level: LevelWithFaultyRuns, seed: number) {
  if (!canPlanHelp(createSession({ level, seed }))) return null;
  const states = listMistakenStates(level, seed);
  const deadEnds = states.flatMap(({ kind, name, create }): readonly DeadEnd[] => {
    const { session, retreats } = followHelp(create());
    const [retreat = null] = retreats;
    return retreat === null && session.frame().world.goal.outcome === 'won' ? [] : [{ kind, name, retreat }];
  });
  return { stateCount: states.length, deadEnds };
}
