import type { FaultSpec } from '../core/fault-spec.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { hardwareFaults } from '../hardware/faults.ts';
import { getBayOfPart, setDriveCondition } from './kinds/drives.ts';
import type { PartState } from './kinds/part-behavior.ts';
import { emitPartEvent, getPartState, isPartWorking, partBehaviors, reportFailure } from './parts.ts';
import { findPart, type Part } from './slots.ts';

const deviceFault = hardwareFaults.switch;

/** A part fails and must be replaced. If the target is a feed, PDU or UPS, the whole device fails. */
const partFault: FaultSpec = {
  hits: ['part'],
  targets: 'parts',
  handbookPage: 'hardware-repair',
  consoles: ['event-viewer'],
  isTargetReady: (world, hit) => partFault.healed(world, hit),
  inject(tx, hit, target) {
    const part = findPart(tx.world, hit);
    if (part === undefined) return deviceFault.inject(tx, hit, target);
    if (!isPartWorking(tx.world, part)) return;
    partBehaviors[part.kind].fail(tx, part);
    reportFailure(tx, part);
  },
  heal(tx, hit) {
    const part = findPart(tx.world, hit);
    if (part === undefined) deviceFault.heal?.(tx, hit);
    else if (!isPartWorking(tx.world, part)) partBehaviors[part.kind].heal(tx, part);
  },
  // Unlike a replacement, the original drive can revive a set that failed with it (HW-6, HW-7).
  withdraw: (tx, hit) => withDrive(tx, hit, 'Failed', (part) => setDriveCondition(tx, part, 'healthy')),
  healed(world, hit) {
    const part = findPart(world, hit);
    if (part === undefined) return deviceFault.healed(world, hit);
    return isPartWorking(world, part) && getPartState(world, part) !== 'Starting';
  },
  isPresent(world, hit) {
    const part = findPart(world, hit);
    return part === undefined ? !deviceFault.healed(world, hit) : !isPartWorking(world, part);
  },
};

function findDrive(world: World, hit: string): Part | undefined {
  const part = findPart(world, hit);
  return part?.kind === 'drive' ? part : undefined;
}

function withDrive(tx: Tx, hit: string, state: PartState, change: (drive: Part) => void): void {
  const part = findDrive(tx.world, hit);
  if (part !== undefined && getPartState(tx.world, part) === state) change(part);
}

/** A drive predicts its own failure, but stays online (HW-19). */
const predictiveFault: FaultSpec = {
  hits: ['part'],
  targets: 'parts',
  handbookPage: 'hardware-repair',
  consoles: ['event-viewer'],
  appliesTo(world, hit) {
    const part = findDrive(world, hit);
    return part !== undefined && getBayOfPart(world, part).isSpare !== true;
  },
  isTargetReady(world, hit) {
    const part = findDrive(world, hit);
    return part !== undefined && getPartState(world, part) === 'Ok';
  },
  inject: (tx, hit) =>
    withDrive(tx, hit, 'Ok', (part) => {
      setDriveCondition(tx, part, 'predictive');
      emitPartEvent(tx, 'part.predictive', part, 'warning');
    }),
  heal: (tx, hit) => withDrive(tx, hit, 'Predictive', (part) => setDriveCondition(tx, part, 'healthy')),
  healed(world, hit) {
    const part = findDrive(world, hit);
    return (
      part === undefined ||
      (getBayOfPart(world, part).drive?.condition === 'healthy' && partFault.healed(world, hit))
    );
  },
  isPresent(world, hit) {
    const part = findDrive(world, hit);
    return part !== undefined && getPartState(world, part) === 'Predictive';
  },
};

/** Faults of replaceable parts. */
export const repairFaults = { part: partFault, predictive: predictiveFault };
