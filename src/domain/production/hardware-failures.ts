import { serializeCanonical } from '#kernel';
import { findCableAtPort, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Device } from '../hardware/world.ts';
import { listDeviceParts, listParts, type Part } from '../repair/slots.ts';
import type { FaultOnTarget } from '../run/faults/possible-faults.ts';
import type { Weighted } from './weighted-choice.ts';
import { getYear } from './year-state.ts';

/** The failures per year of one drive. Half of them are predicted [SIM]. */
export const DRIVE_FAILURES_PER_YEAR = 0.15;

type Candidate = FaultOnTarget & Weighted;

export const toDeviceFailure = ({ name }: Device): FaultOnTarget => ({
  fault: 'switch',
  target: { kind: 'device', device: name },
});

export const toPartFailure = ({ name }: Part): FaultOnTarget => ({
  fault: 'part',
  target: { kind: 'part', part: name },
});

export const isConnected = (world: World, ports: Part['ports']): boolean =>
  ports.some((port) => findCableAtPort(world, port) !== undefined);

/** Divides a device's failure rate evenly among the parts that it uses and, except in a server, its main board. */
function listDeviceFailures(world: World, device: Device): readonly Candidate[] {
  if (device.deviceKind === 'powerFeed' || !isConnected(world, device.ports)) return [];
  const parts = listDeviceParts(world, device).filter(
    ({ kind, ports }) => kind === 'battery' || isConnected(world, ports),
  );
  const hasBoard = device.deviceKind !== 'server';
  const weight = (getYear(world).rules.deviceRates[device.model] ?? 0) / (parts.length + Number(hasBoard));
  const failures = [...parts.map(toPartFailure), ...(hasBoard ? [toDeviceFailure(device)] : [])];
  return failures.map((failure) => ({ ...failure, weight }));
}

function listDriveAndCableFailures(world: World, part: Part): readonly Candidate[] {
  const failure = { ...toPartFailure(part), weight: DRIVE_FAILURES_PER_YEAR / 2 };
  if (part.kind === 'drive') return [failure, { ...failure, fault: 'predictive' }];
  const cable = part.kind === 'cable' ? findCableAtPort(world, part.ports[0] ?? '') : undefined;
  return cable === undefined
    ? []
    : [{ ...failure, weight: getYear(world).rules.cableRates[cable.cableKind] ?? 0 }];
}

const compareCandidates = (a: Candidate, b: Candidate): number =>
  a.weight - b.weight || (serializeCanonical(a) < serializeCanonical(b) ? -1 : 1);

/**
 * Lists every way in which the installed hardware can fail, weighted by its failures per year. The order in which a
 * design was put together does not affect the list.
 */
export const listHardwareFailures = (world: World): readonly Candidate[] =>
  [
    ...rows(world, 'device').flatMap((device) => listDeviceFailures(world, device)),
    ...listParts(world).flatMap((part) => listDriveAndCableFailures(world, part)),
  ].toSorted(compareCandidates);
