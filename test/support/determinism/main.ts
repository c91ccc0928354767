import { loadLevel } from 'virtual:levels';
import { type RecordedRun, relive, type WayName } from './ways.ts';

/** Replays a run in the browser, using the bundled level, and returns the final world hash. */
export async function reliveHere(levelId: string, run: RecordedRun, way: WayName): Promise<string> {
  return relive(await loadLevel(levelId), run, way);
}
