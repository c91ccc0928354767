import { useMemo } from 'react';
import { type ChallengeRules, type Design, readDesign, type World } from '#domain';
import { getChallengeRules, type Session } from '#session';
import { useSessionValue } from '../../game/use-frame.ts';

/** The design that is being edited. */
export interface Workbench {
  readonly session: Session;
  readonly rules: ChallengeRules;
  readonly world: World;
  readonly design: Design;
}

/** Rerenders after an edit, but not when only the clock advances, as it does in a class. */
export function useWorkbench(session: Session): Workbench {
  const devices = useSessionValue(session, ({ entities }) => entities.device);
  const cables = useSessionValue(session, ({ entities }) => entities.cable);
  const challenge = useSessionValue(session, ({ goal }) => goal.challenge);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the design consists of these parts of the world
  return useMemo(() => {
    const { world } = session.frame();
    return { session, rules: getChallengeRules(session.level), world, design: readDesign(world) };
  }, [session, devices, cables, challenge]);
}
