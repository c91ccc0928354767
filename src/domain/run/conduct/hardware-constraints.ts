// Constraints that depend on what was working before a command, which its events do not show.
import { listClusterNodes } from '../../cluster/members.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { getPartState } from '../../repair/parts.ts';
import { getRaidState, listRaidDisks } from '../../repair/raid/raid-sets.ts';
import { findPart, type Part } from '../../repair/slots.ts';
import { computerState } from '../../windows/computers.ts';
import { hasStoragePath } from '../../windows/storage.ts';
import { listCriticalDisks } from '../weaknesses/critical-resources.ts';
import type { Constraint } from './unsafe-act.ts';

type ChangeCheck = (before: World, tx: Tx) => boolean;

/** Whether the part is in service, or is a hot spare while a RAID set of its array is waiting for a drive. */
function mustStay(world: World, part: Part): boolean {
  const state = getPartState(world, part);
  if (state !== 'Spare') return state === 'Ok' || state === 'Rebuilding';
  return listRaidDisks(world).some(
    (disk) => disk.array === part.device && getRaidState(world, disk) === 'Degraded',
  );
}

const removesHealthyPart: ChangeCheck = (before, tx) =>
  tx.listEmittedEvents().some(({ type, subject }) => {
    const part = type === 'part.removed' ? findPart(before, subject) : undefined;
    return (
      part !== undefined && part.kind !== 'cable' && isDeviceOn(before, part.device) && mustStay(before, part)
    );
  });

const cutsLastStoragePath: ChangeCheck = (before, { world: after }) =>
  listClusterNodes(after).some(
    ({ id, device }) =>
      isDeviceOn(after, device) &&
      computerState(after, id) === 'running' &&
      listCriticalDisks(after).some(
        (disk) => hasStoragePath(before, id, disk) && !hasStoragePath(after, id, disk),
      ),
  );

const checks = {
  keepHealthyParts: removesHealthyPart,
  keepStoragePath: cutsLastStoragePath,
} satisfies Partial<Record<Constraint['kind'], ChangeCheck>>;

export type HardwareConstraintKind = keyof typeof checks;

export const isHardwareConstraintKind = (kind: string): kind is HardwareConstraintKind => kind in checks;

/** Returns the constraint that a command's change to the hardware breaks, if there is one. */
export const findBrokenHardwareConstraint = (before: World, tx: Tx): Constraint | undefined =>
  before.goal.constraints.find(({ kind }) => isHardwareConstraintKind(kind) && checks[kind](before, tx));
