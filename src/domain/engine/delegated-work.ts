import type { QueuedEvent } from '#kernel';
import { assertDefined } from '../core/checks.ts';
import type { PortId } from '../core/ids.ts';
import { findCableAtPort, rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { isEnding } from '../run/closing.ts';
import {
  COLLEAGUE_STEP_MS,
  type DelegatedWorkEvent,
  scheduleDelegatedWork,
} from '../run/commands/ask-colleague.ts';
import type { ColleagueMistake, DelegatedScript } from '../run/delegation/delegation.ts';
import { findDelegation, isMistakeCorrected, updateDelegation } from '../run/delegation/delegation-state.ts';
import { computerState } from '../windows/computers.ts';
import { type Command, getCommandSpec } from './command-specs.ts';
import { validateCommand } from './validate-command.ts';

/** Returns the port or, if it is in use, a free one in the same row, such as on the same array controller. */
function findEquivalentPort(world: World, wanted: PortId): PortId {
  const getRow = (port: PortId) => port.replace(/\d+$/, '');
  const candidates = [wanted, ...rows(world, 'port').map(({ id }) => id)];
  return (
    candidates.find((id) => getRow(id) === getRow(wanted) && findCableAtPort(world, id) === undefined) ??
    wanted
  );
}

/** The colleague uses a power button only to start a server, and a second press would shut it down. */
const isAlreadyStarted = (world: World, command: Command): boolean =>
  command.type === 'pressPowerButton' &&
  rows(world, 'node').some(
    ({ id, device }) =>
      world.entities.device[device]?.name === command.device &&
      !['off', 'shuttingDown'].includes(computerState(world, id)),
  );

/** Runs a command if it is allowed. Returns whether its result now exists. */
function tryCommand(tx: Tx, planned: Command): boolean {
  if (isAlreadyStarted(tx.world, planned)) return true;
  const command =
    planned.type === 'connectCable' ? { ...planned, to: findEquivalentPort(tx.world, planned.to) } : planned;
  if (!validateCommand(tx.world, command).ok) return false;
  getCommandSpec(command.type).execute(tx, command as never);
  return true;
}

function finishWork(tx: Tx, objective: string, script: DelegatedScript): void {
  const hasTakenEffect = (mistake: ColleagueMistake) => !isMistakeCorrected(tx.world, mistake);
  const mistake = script.mistake !== null && hasTakenEffect(script.mistake) ? script.mistake : null;
  updateDelegation(tx, objective, { state: mistake ? 'flawed' : 'done', script: { ...script, mistake } });
  tx.emit('colleague.finished', objective, { objective });
  tx.touched = true;
}

/** Performs a colleague's next step, or reports that they have finished. They wait for any running job. */
export function continueDelegatedWork(tx: Tx, event: QueuedEvent): void {
  const { objective, waitedMs } = event as DelegatedWorkEvent;
  const { script: selected, stepsDone } = assertDefined(findDelegation(tx.world, objective));
  const script = assertDefined(selected ?? undefined);
  const step = script.steps[stepsDone];
  if (isEnding(tx.world)) return;
  if (rows(tx.world, 'job').some(({ state }) => state === 'running'))
    scheduleDelegatedWork(tx, objective, undefined, waitedMs);
  else if (step === undefined) finishWork(tx, objective, script);
  else if (tryCommand(tx, step.command as Command)) {
    updateDelegation(tx, objective, { stepsDone: stepsDone + 1 });
    scheduleDelegatedWork(tx, objective, script.steps[stepsDone + 1]);
  } else if (waitedMs < step.patienceMs)
    scheduleDelegatedWork(tx, objective, undefined, waitedMs + COLLEAGUE_STEP_MS);
  else {
    tx.emit('colleague.skipped', objective, { objective, step: stepsDone + 1, command: step.command.type });
    // The trainee has changed something, so the level's description of the mistake might not be true.
    updateDelegation(tx, objective, { stepsDone: stepsDone + 1, script: { ...script, mistake: null } });
    scheduleDelegatedWork(tx, objective, script.steps[stepsDone + 1]);
  }
}
