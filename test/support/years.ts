import type { Design, YearRules } from '#domain';
import { invariant } from '#kernel';
import { type CompiledLevel, levelHashOf } from '#levels';
import { buildYear, createSession, listReferenceDesigns, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';

export const LAW_FIRM = '55-design-small-office';

/** Builds a challenge's year, by default with the design of its reference solution. */
export function getYearLevel(challenge: CompiledLevel, design?: Design): CompiledLevel {
  const chosen = design ?? listReferenceDesigns(challenge)[0]?.design;
  invariant(chosen !== undefined, `${challenge.id} has no reference design`);
  const built = buildYear(challenge, chosen);
  invariant(built.ok, `the design cannot be operated: ${JSON.stringify(built)}`);
  return built.value;
}

const levels = new Map<string, CompiledLevel>();

/** Starts a year with a built-in challenge's reference design, and optionally with different rules. */
export function startYear(seed: number, rules: Partial<YearRules> = {}, challengeId = LAW_FIRM): Session {
  const level = levels.get(challengeId) ?? getYearLevel(getBuiltInLevel(challengeId));
  levels.set(challengeId, level);
  const setup = { ...level.setup, year: { ...(level.setup.year as YearRules), ...rules } };
  return createSession({ level: { ...level, setup, hash: levelHashOf({ ...level, setup }) }, seed });
}

/** Rules under which only drives fail, and nothing else happens. */
export const quietRules: Partial<YearRules> = {
  faults: [],
  proposals: [],
  changes: [],
  outside: [],
  deviceRates: {},
  cableRates: {},
};
