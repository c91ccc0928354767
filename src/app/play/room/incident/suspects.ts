import type { Diagnosis } from '#domain';
import type { Game } from '../../../game/game.ts';
import { readSessionValue, writeSessionValue } from '../../../platform/store/session-value.ts';

const keyOf = ({ mode, key, session }: Game): string => `suspects:${mode}:${key}:${session.seed}`;

const isDiagnosis = (value: Partial<Diagnosis> | null): value is Diagnosis =>
  typeof value?.component === 'string' && typeof value.cause === 'string';

/** Lists the diagnoses that the trainee has noted in this run, oldest first. They survive a reload. */
export function listSuspects(game: Game): readonly Diagnosis[] {
  const stored = readSessionValue(keyOf(game));
  return Array.isArray(stored) ? stored.filter(isDiagnosis) : [];
}

/** Notes a diagnosis for the report. It replaces an earlier one of the same component. */
export function noteSuspect(game: Game, diagnosis: Diagnosis): void {
  const others = listSuspects(game).filter(({ component }) => component !== diagnosis.component);
  writeSessionValue(keyOf(game), [...others, diagnosis]);
}
