export interface Weighted {
  readonly weight: number;
}

/** The highest value of a roll, which is a random integer that was drawn before its candidates were known. */
export const MAX_ROLL = 999_999;

/** Selects the candidate into whose share of the total weight the roll falls. */
export function selectByRoll<T extends Weighted>(candidates: readonly T[], roll: number): T | undefined {
  let rest = (candidates.reduce((sum, { weight }) => sum + weight, 0) * roll) / (MAX_ROLL + 1);
  return candidates.find(({ weight }) => {
    rest -= weight;
    return rest < 0;
  });
}

/** Selects one of several equally likely candidates. */
export const selectEvenly = <T>(candidates: readonly T[], roll: number): T | undefined =>
  candidates[roll % candidates.length];
