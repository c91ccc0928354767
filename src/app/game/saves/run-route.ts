import { toChallengeId } from '#session/activities';
import type { Route } from '../../platform/routes/route.ts';
import { findSandboxId } from '../../platform/routes/sandbox-ids.ts';

/** Returns the page that shows a level's current run. */
export function getRunRoute(levelId: string, hasEnded: boolean): Route {
  const sandboxId = findSandboxId(levelId);
  const challengeId = toChallengeId(levelId);
  if (sandboxId !== null) return { screen: 'sandbox', sandboxId };
  if (challengeId !== null) return { screen: 'year', levelId: challengeId, isRun: true };
  return hasEnded ? { screen: 'debrief', levelId } : { screen: 'play', levelId, seed: null };
}
