import { loadLevel } from 'virtual:levels';
import { type RecordedRun, type ReplayStrategyName, replayWithStrategy } from './replay-strategies.ts';

/** Replays a run in the browser, using the bundled level, and returns the final world hash. */
export async function reliveHere(
  levelId: string,
  run: RecordedRun,
  strategy: ReplayStrategyName,
): Promise<string> {
  return replayWithStrategy(await loadLevel(levelId), run, strategy);
}
