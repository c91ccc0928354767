import type { World } from '#domain';
import { err, hashOf, invariant, ms, ok, type Result } from '#kernel';
import { getInitialWorld } from './initial-world.ts';
import type { HistoryRequest, ResumableRun, SavedHistory, SaveError } from './session-types.ts';
import { replayFromCheckpoint, type StoredCheckpoint, toStoredCheckpoint } from './timeline.ts';

/** The number of checkpoints that a replay aims for. They are spaced by work, because a run can be idle for weeks. */
const CHECKPOINT_COUNT = 60;

/** Replays a save's log, verifies its hash, and returns checkpoints. The first is the start of the log. */
export function replayHistory(request: HistoryRequest): Result<readonly StoredCheckpoint[], SaveError> {
  const { level, seed, base, log, at, hash, endSeq } = request;
  try {
    const first = { world: base?.world ?? getInitialWorld(level, seed), logLength: 0 };
    const checkpoints = [toStoredCheckpoint(first)];
    const spacing = Math.max(1, (endSeq - first.world.seq) / CHECKPOINT_COUNT);
    let nextSeq = first.world.seq + spacing;
    const note = (world: World, logLength: number): boolean => {
      if (world.seq < nextSeq) return false;
      nextSeq = world.seq + spacing;
      checkpoints.push(toStoredCheckpoint({ world, logLength }));
      return true;
    };
    const actual = hashOf(replayFromCheckpoint(first, log, ms(at), note));
    return actual === hash ? ok(checkpoints) : err({ code: 'hash', path: 'hash', detail: actual });
  } catch (error) {
    // A log that makes the engine throw cannot have been produced by the engine.
    return err({ code: 'hash', path: 'log', detail: error instanceof Error ? error.message : String(error) });
  }
}

/** Creates the history of a run that resumes from a save's world. Nothing is replayed until it is needed. */
export function createSavedHistory({ level, seed, base, log, at, hash, world }: ResumableRun): SavedHistory {
  const request = { level, seed, base, log, at, hash, endSeq: world.seq };
  let checkpoints: readonly StoredCheckpoint[] | null = null;
  return {
    request,
    isLoaded: () => checkpoints !== null,
    load(replayed) {
      checkpoints ??= replayed;
    },
    listCheckpoints() {
      if (checkpoints !== null) return checkpoints;
      const replayed = replayHistory(request);
      invariant(replayed.ok, 'the log of this save does not reproduce its world');
      checkpoints = replayed.value;
      return checkpoints;
    },
  };
}
