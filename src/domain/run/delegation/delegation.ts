import type { FixCondition } from '../incident/incident.ts';
import type { Predicate } from '../predicate.ts';

/** A command that a colleague runs on the trainee's behalf. */
export interface DelegatedStep {
  /** Typed loosely because the full `Command` union is in the engine layer. */
  readonly command: { readonly type: string };
  /** The delay after the previous step. */
  readonly waitMs: number;
  /** The maximum time to wait for the command to be allowed. After that, the colleague skips it. */
  readonly patienceMs: number;
}

/** An error in a colleague's work, and the conditions that show that the trainee has corrected it. */
export interface ColleagueMistake {
  readonly id: string;
  readonly fixed: readonly FixCondition[];
}

/** One way in which a colleague does the work. */
export interface DelegatedScript {
  readonly steps: readonly DelegatedStep[];
  readonly mistake: ColleagueMistake | null;
}

/** Routine work toward an objective that the trainee can hand to a colleague. */
export interface DelegationSetup {
  readonly objective: string;
  /** The condition under which the work is offered. If null, it is offered while the objective is open. */
  readonly when: Predicate | null;
  /** The offer is withdrawn while any of these is true, because the trainee has done part of the work. */
  readonly unless: readonly FixCondition[];
  /** The seed selects one of these when the trainee asks. */
  readonly scripts: readonly DelegatedScript[];
}

export interface Delegation extends DelegationSetup {
  /** `flawed` means that the colleague has finished and the trainee has not yet corrected the mistake. */
  readonly state: 'unasked' | 'working' | 'flawed' | 'done';
  /** The selected script, or null until the trainee asks. Its mistake is removed if it did not take effect. */
  readonly script: DelegatedScript | null;
  readonly stepsDone: number;
}
