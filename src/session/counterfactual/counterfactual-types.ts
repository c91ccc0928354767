import type { Command, FixableWeakness, UnsafeAct, Weakness } from '#domain';

/** A weakness that was present when an outage began. */
export interface ExistingWeakness extends FixableWeakness {
  /**
   * The simulated time since which it had been continuously present, or the start of the run if it was
   * present initially.
   */
  readonly since: number;
  /** The time of the root cause of the first outage during which this weakness was present. */
  readonly outage: number;
}

/** The whole run's downtime with and without a fix. */
interface DowntimeComparison {
  /** The actual downtime, in user-minutes. */
  readonly lostUserMinutes: number;
  /** The downtime without the weakness or action, in user-minutes. */
  readonly without: number;
}

/** The effect of fixing a single weakness. */
export interface SingleFixCounterfactual extends ExistingWeakness, DowntimeComparison {}

/**
 * The effect of fixing all weaknesses. `parts` lists the fixes that are needed to achieve it, because some
 * only help in combination.
 */
export interface AllFixesCounterfactual extends Omit<ExistingWeakness, 'weakness'>, DowntimeComparison {
  readonly weakness: 'all';
  readonly parts: readonly ExistingWeakness[];
}

/**
 * The downtime that fixing each weakness would have saved, largest saving first, with the combined result
 * last. Empty if no fix would have helped.
 */
export type CounterfactualList = readonly (SingleFixCounterfactual | AllFixesCounterfactual)[];

/** A logged command and the simulated time at which it was submitted. */
export interface TimedCommand {
  readonly command: Command;
  readonly at: number;
}

/** A change that did not affect the result, `together` with the later ones that adjusted or reversed it. */
export interface NeedlessChange extends TimedCommand {
  readonly together?: readonly TimedCommand[];
}

/**
 * An action that added avoidable downtime, an unsafe act, which has a `rule`, or an action that left
 * `weaknesses`. The last two may have cost nothing.
 */
export interface Mistake
  extends TimedCommand,
    DowntimeComparison,
    Partial<Pick<UnsafeAct, 'rule' | 'subject' | 'otherSubjects' | 'constraint'>> {
  /** The weaknesses that this action caused and that remained at the handover. */
  readonly weaknesses?: readonly Weakness[];
  /** The later actions that the replay also omitted, because they repeated or undid this one. */
  readonly together?: readonly TimedCommand[];
  /**
   * Present if `without` comes from the ledger, because the run could not have done without the action. Its
   * outage was `needless` at that time or place, or was planned but became an `overrun`.
   */
  readonly outage?: 'needless' | 'overrun';
}

/**
 * An action that caused mail to be missing: `eseutil /p`, a removal of logs that a recovery needed, or a restore
 * over a dial-tone database.
 */
export interface MailLossCause extends TimedCommand {
  readonly kind: 'repair' | 'deletedLogs' | 'circularLogging' | 'recreated';
}

/** One user-minute, in user-milliseconds. */
export const USER_MINUTE = 60_000;
