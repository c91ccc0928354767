import type { Cause } from '../../core/domain-event.ts';
import type { PlannedSetting } from '../objectives/planned-setting.ts';
import type { Safeguard, Weakness, WeaknessId } from '../weaknesses/weakness-id.ts';

/** A weakness that exists or may be hidden, and what caused it. */
export interface WeaknessOrigin extends Weakness {
  readonly cause: Cause;
  /** Whether the object is only a suspect. See `WeaknessSpec.suspects`. */
  readonly isHidden: boolean;
}

/** The record from which the game knows whether a trainee leaves the system weaker than they found it. */
export interface Handover {
  /** The kinds of weakness that the level's task requires. */
  readonly allowed: readonly WeaknessId[];
  /** The level's written plan. Absent if the level has none. */
  readonly plan?: readonly PlannedSetting[];
  /** The weaknesses at the start. They never count, even if the trainee fixes one and introduces it again. */
  readonly inherited: readonly Weakness[];
  /** The safeguards at the start, by the weakness that their loss would be. */
  readonly safeguards: Readonly<Partial<Record<WeaknessId, readonly Safeguard[]>>>;
  /** The weaknesses as they were when `cause` began to act. */
  readonly origins: readonly WeaknessOrigin[];
  /** The cause of every change since `origins` was recorded. */
  readonly cause: Cause;
}

/** A weakness that the trainee caused and has not fixed. */
export interface IntroducedWeakness extends Weakness {
  /** The sequence number of the command that caused it. */
  readonly seq: number;
}

export const emptyHandover: Handover = {
  allowed: [],
  inherited: [],
  safeguards: {},
  origins: [],
  cause: { kind: 'start' },
};
