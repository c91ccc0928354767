import { z } from 'zod/mini';
import type { QueuedEvent } from '#kernel';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { DelegatedStep } from '../delegation/delegation.ts';
import { findDelegation, isDelegationOffered, updateDelegation } from '../delegation/delegation-state.ts';

/** The command to hand the routine work of an objective to a colleague. */
export interface AskColleague {
  readonly type: 'askColleague';
  readonly objective: string;
}

/** A queued event at which the colleague tries their next step. */
export interface DelegatedWorkEvent extends QueuedEvent {
  readonly type: 'WORK';
  readonly objective: string;
  /** How long the colleague has waited for the step's command to be allowed. */
  readonly waitedMs: number;
}

/** The time between a colleague's steps [SIM]. It is short enough to watch at normal speed. */
export const COLLEAGUE_STEP_MS = 3_000;

/** Schedules the colleague's next attempt. Without a step, it is their final report. */
export function scheduleDelegatedWork(tx: Tx, objective: string, step?: DelegatedStep, waitedMs = 0): void {
  const event: DelegatedWorkEvent = { type: 'WORK', objective, waitedMs };
  tx.schedule('delegations', event, COLLEAGUE_STEP_MS + (step?.waitMs ?? 0));
}

/** The trainee remains responsible for the work, so all of its effects are attributed to this command. */
export const askColleague: CommandSpec<AskColleague> = {
  type: 'askColleague',
  schema: () => z.strictObject({ objective: z.string().check(z.minLength(1)) }),
  query(world, { objective }) {
    const delegation = findDelegation(world, objective);
    return runChecks([
      () =>
        rejectIf(delegation === undefined || !isDelegationOffered(world, delegation), 'colleague.notOffered'),
    ]);
  },
  execute(tx, { objective }) {
    const { scripts } = assertDefined(findDelegation(tx.world, objective));
    const script = assertDefined(scripts[tx.draw(`colleague:${objective}`, [0, scripts.length - 1])]);
    updateDelegation(tx, objective, { state: 'working', script });
    scheduleDelegatedWork(tx, objective, script.steps[0]);
  },
};
