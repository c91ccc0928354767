import type { Result } from '#kernel';
import type { RunSnapshot, SaveError } from '#session';

/** Replays a save from the first release, using that release's rules and levels. */
export function liveThrough(save: unknown): Result<RunSnapshot, SaveError>;
