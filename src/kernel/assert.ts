/** Thrown when the engine's state is inconsistent. It always indicates a bug, never invalid input. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Throws if `condition` is false. Enabled in production too, so that a corrupted run stops instead of
 * producing a wrong score.
 */
export function invariant(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}
