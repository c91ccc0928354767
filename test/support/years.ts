import {
  assessRequest,
  type Design,
  getYear,
  hasRequest,
  type ProposalId,
  QUARTER_MS,
  type RequestAssessment,
  type YearRules,
} from '#domain';
import { invariant, ms } from '#kernel';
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

/** A rule that is set to undefined is removed. */
export type RuleChanges = { readonly [K in keyof YearRules]?: YearRules[K] | undefined };

const levels = new Map<string, CompiledLevel>();

/** Starts a year with a built-in challenge's reference design, and optionally with different rules. */
export function startYear(seed: number, rules: RuleChanges = {}, challengeId = LAW_FIRM): Session {
  const level = levels.get(challengeId) ?? getYearLevel(getBuiltInLevel(challengeId));
  levels.set(challengeId, level);
  return startWithRules(level, seed, rules);
}

function startWithRules(level: CompiledLevel, seed: number, rules: RuleChanges): Session {
  const year: YearRules = JSON.parse(JSON.stringify({ ...level.setup.year, ...rules }));
  const setup = { ...level.setup, year };
  return createSession({ level: { ...level, setup, hash: levelHashOf({ ...level, setup }) }, seed });
}

/** The rules of a year without a plan, in which only drives fail. */
export const quietRules: RuleChanges = {
  quarters: undefined,
  finale: undefined,
  deliveryHours: undefined,
  repairDays: undefined,
  backupDays: undefined,
  faults: [],
  proposals: [],
  changes: [],
  outside: [],
  deviceRates: {},
  cableRates: {},
};

/** Starts a year whose only event is a change request of the given kind, and advances to that request. */
export function startAtRequest(id: ProposalId, kind: RequestAssessment, rules: RuleChanges = {}): Session {
  const [empty, quarter] = [[], [{ kind: 'proposal' as const }]].map((events) => ({ changes: [], events }));
  const quarters = (id === 'networkDriver' ? [empty, quarter] : [quarter, empty]).flatMap((one) => one ?? []);
  const challengeId = id === 'requireSsl' ? '57-design-webmail' : LAW_FIRM;
  for (let seed = 1; seed <= 50; seed += 1) {
    const session = startYear(seed, { ...quietRules, quarters, proposals: [id], ...rules }, challengeId);
    const findRequest = () => getYear(session.frame().world).proposals.find(hasRequest);
    while (findRequest() === undefined && session.frame().world.now < 2 * QUARTER_MS)
      session.advanceTo(session.nextEventAt() ?? ms(2 * QUARTER_MS));
    const request = findRequest();
    if (request !== undefined && assessRequest(request) === kind) return session;
  }
  throw new Error(`No seed begins with a request for ${id} that is ${kind}.`);
}
