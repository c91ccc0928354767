// The commands that choose how a run is played. Only the first command of a run can start a mode.
import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { DomainEvent } from '../../core/domain-event.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { scheduleFaultWarnings } from '../faults/fault-warnings.ts';
import { type Aid, aids } from '../goal.ts';
import { checkIsCase, isShift, updateIncident } from './incident-state.ts';

/** Gives up pause and undo for the rest of a case. */
export interface StartRealTime {
  readonly type: 'startRealTime';
  /** Applies the rules of a real-time shift, if the level is a shift. */
  readonly shiftRules?: boolean;
}

/** Hides the steps of a lab or case. A shift also gets the rules of a real-time shift. */
export interface StartOnYourOwn {
  readonly type: 'startOnYourOwn';
  /** A graded run has no undo, which would erase its downtime. */
  readonly isGraded?: boolean;
}

/** Records that a trainee on their own has asked for help, or has paused while users were affected. */
export interface UseAid {
  readonly type: 'useAid';
  readonly aid: Aid;
}

const isActionAtStart = ({ type, at, cause }: DomainEvent): boolean =>
  type === 'command.accepted' && at === 0 && cause.kind === 'command' && cause.actor !== 'script';

const checkNotBegun = ({ now, events, goal }: World) =>
  rejectIf(
    now > 0 || goal.onYourOwn !== undefined || events.some(isActionAtStart),
    'incident.alreadyStarted',
  );

function applyShiftRules(tx: Tx): void {
  const { goal } = tx.world;
  if (!isShift(goal) || goal.incident === undefined || goal.incident.shift !== undefined) return;
  updateIncident(tx, () => ({ shift: { proposals: [], diagnoses: [] } }));
  scheduleFaultWarnings(tx);
  tx.scheduleInjection('shift', { type: 'BEGIN' }, 0, { kind: 'start' });
}

const startRealTime: CommandSpec<StartRealTime> = {
  type: 'startRealTime',
  schema: () => z.strictObject({ shiftRules: z.optional(z.boolean()) }),
  query: (world) => runChecks([() => checkIsCase(world), () => checkNotBegun(world)]),
  execute(tx, { shiftRules }) {
    updateIncident(tx, () => ({ isRealTime: true }));
    if (shiftRules === true) applyShiftRules(tx);
  },
};

const startOnYourOwn: CommandSpec<StartOnYourOwn> = {
  type: 'startOnYourOwn',
  schema: () => z.strictObject({ isGraded: z.optional(z.boolean()) }),
  query: (world) => runChecks([() => checkNotBegun(world)]),
  execute(tx, { isGraded = false }) {
    tx.setGoal({ ...tx.world.goal, onYourOwn: { aids: [], isGraded } });
    applyShiftRules(tx);
  },
};

const useAid: CommandSpec<UseAid> = {
  type: 'useAid',
  schema: () => z.strictObject({ aid: z.enum(aids) }),
  query: ({ goal }, { aid }) =>
    runChecks([() => rejectIf(goal.onYourOwn?.aids.includes(aid) !== false, 'incident.nothingToRecord')]),
  execute(tx, { aid }) {
    const { goal } = tx.world;
    const { onYourOwn } = goal;
    if (onYourOwn) tx.setGoal({ ...goal, onYourOwn: { ...onYourOwn, aids: [...onYourOwn.aids, aid] } });
  },
};

export const modeCommands = { startRealTime, startOnYourOwn, useAid };

/** Whether a command concerns how the run is played, and is therefore not work on it. */
export const isModeCommand = (type: string): boolean => Object.hasOwn(modeCommands, type);
