import type { Command, World } from '#domain';
import {
  findPart,
  getPartState,
  getRaidState,
  getSparesCart,
  groupState,
  listInstallations,
  listRaidDisks,
  rows,
} from '#domain/selectors';
import type { Session } from '#session';

/**
 * Lists the commands that undo a wrong repair, most urgent first: put back a part that should have stayed,
 * re-enable a LUN that failed because of it, bring the groups that lost the LUN online, and take out a
 * replacement that the device has rejected.
 */
export function listRepairCorrections(session: Session, solution: readonly Command[]): readonly Command[] {
  const { world } = session.frame();
  const listParts = (commands: readonly Command[], type: 'removePart' | 'installPart') =>
    commands.flatMap((one) => (one.type === type ? (findPart(world, one.part) ?? []) : []));
  const issued = session.deeds().map(({ command }) => command);
  const planned = listParts(solution, 'removePart').map(({ name }) => name);
  const pulled = listParts(issued, 'removePart').map(({ name }) => name);
  if (pulled.length === 0) return [];
  const misplaced = getSparesCart(world).removed.filter(
    ({ from, condition }) => pulled.includes(from) && !planned.includes(from) && condition !== 'failed',
  );
  const failedDisks = listRaidDisks(world).filter((disk) => getRaidState(world, disk) === 'Failed');
  const isReenabled = failedDisks.length === 0 && issued.some(({ type }) => type === 'enableArrayDisk');
  const failedGroups = rows(world, 'group').filter(
    (one) => isReenabled && groupState(world, one) === 'Failed',
  );
  const rejected = listParts(issued, 'installPart').filter((part) => getPartState(world, part) === 'Failed');
  return [
    ...misplaced.map(({ from, label }): Command => ({ type: 'installPart', part: from, removed: label })),
    ...failedDisks.map(({ number }): Command => ({ type: 'enableArrayDisk', disk: number })),
    ...failedGroups.map(({ name }): Command => ({ type: 'onlineGroup', group: name })),
    ...rejected.map(({ name }): Command => ({ type: 'removePart', part: name })),
  ];
}

/** Whether a drive is spinning up in an array with a failed LUN, which might then be re-enabled. */
export const isLunAwaitingDrive = (world: World): boolean =>
  listRaidDisks(world).some(
    (disk) =>
      getRaidState(world, disk) === 'Failed' &&
      listInstallations(world).some(({ part }) => part.kind === 'drive' && part.device === disk.array),
  );
