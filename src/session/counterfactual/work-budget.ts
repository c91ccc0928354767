class BudgetExhausted extends Error {}

/** The approximate cost of each kind of work in a replay, relative to a time step of the simulation. */
const costs = { step: 1, weaknessCheck: 1, weaknessSurvey: 3, command: 4, cablingSearch: 30 } as const;

/** Limits a search to a number of simulation steps. Unlike a timeout, it gives the same result on every machine. */
export class WorkBudget {
  /** The steps that are left. It is negative once work has been abandoned. */
  remaining: number;

  constructor(steps = Number.POSITIVE_INFINITY) {
    this.remaining = steps;
  }

  /** Whether any work has been abandoned. */
  isExhausted(): boolean {
    return this.remaining < 0;
  }

  /** Counts a piece of work. If the budget does not cover it, it abandons the enclosing `attempt`. */
  spend(work: keyof typeof costs): void {
    this.remaining -= costs[work];
    if (this.isExhausted()) throw new BudgetExhausted();
  }

  /** Returns the result of `work`, or null if the budget does not cover it. */
  attempt<T>(work: () => T): T | null {
    if (this.isExhausted()) return null;
    try {
      return work();
    } catch (error) {
      if (error instanceof BudgetExhausted) return null;
      throw error;
    }
  }

  /** A visitor for `advanceWorld` that counts each step and retains no world. */
  readonly visit = (): false => {
    this.spend('step');
    return false;
  };
}
