import { listInvariantViolations, type World } from '#domain';
import { err, type Result } from '#kernel';
import type { SaveError, Session } from './session-types.ts';

export type OpenResult = Result<Session, SaveError>;

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export function fail(code: SaveError['code'], path: string, detail: string): Result<never, SaveError> {
  return err({ code, path, detail });
}

export function findInvariantViolation(world: World): string | null {
  try {
    return listInvariantViolations(world)[0] ?? null;
  } catch (error) {
    return messageOf(error);
  }
}
