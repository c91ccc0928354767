import type { YearPlan } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { buildYear, getBill, getChallengeRules, type RecordedRun } from '#session';
import { type ExpectedRunParameters, verifyFromStart } from './verify-run.ts';

/** A finished run of a challenge, and the plan of the year in which its design is to be operated. */
export interface OwnYearRequest extends ExpectedRunParameters {
  readonly run: RecordedRun;
  readonly yearPlan: YearPlan;
}

export type OwnYearResult = Result<CompiledLevel, 'noOwnDesign' | 'designOverBudget' | 'designNotOperable'>;

/** Builds a year from the design that a verified run has submitted. */
export async function buildOwnYear({ run, yearPlan, ...expected }: OwnYearRequest): Promise<OwnYearResult> {
  const { follower, doubt } = await verifyFromStart(expected, run);
  const design = doubt === null ? follower.session.frame().world.goal.challenge?.submitted : null;
  if (design == null) return err('noOwnDesign');
  const challenge = { ...expected.level, yearPlan };
  // A debt only limits the medal to silver, so an oversized design could buy a passing grade.
  if (getBill(challenge, design).total > getChallengeRules(challenge).budget) return err('designOverBudget');
  const built = buildYear(challenge, design);
  return built.ok ? ok(built.value) : err('designNotOperable');
}
