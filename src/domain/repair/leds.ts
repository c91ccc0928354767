import type { World } from '../core/world.ts';
import { hasPower, isDeviceOn, portLinkState } from '../hardware/devices.ts';
import { isBridgingUtilityFailure } from '../hardware/faults.ts';
import type { Device } from '../hardware/world.ts';
import type { PartState } from './kinds/part-behavior.ts';
import { getPartState } from './parts.ts';
import { isCard, type Part } from './slots.ts';

export const partLeds = ['green', 'flashingGreen', 'flashingAmber', 'amber', 'off'] as const;

export type PartLed = (typeof partLeds)[number];

export const powerSourceStates = ['Ok', 'OnBattery', 'Overloaded', 'Off', 'Tripped', 'Failed'] as const;

export type PowerSourceState = (typeof powerSourceStates)[number];

const ledsByState: Readonly<Record<PartState, PartLed>> = {
  Ok: 'green',
  Starting: 'flashingGreen',
  Rebuilding: 'flashingGreen',
  Charging: 'flashingGreen',
  Predictive: 'flashingAmber',
  Failed: 'amber',
  Spare: 'off',
  Absent: 'off',
};

/** Returns what a part's LED shows (HW-41). A cable has none. */
export function getPartLed(world: World, part: Part): PartLed {
  const { kind, device, ports } = part;
  const hasLink = ports.some((port) => portLinkState(world, port) === 'up');
  if (kind === 'cable') return 'off';
  if (isCard(kind)) return hasLink ? 'green' : 'off';
  const led = ledsByState[getPartState(world, part)];
  if (kind !== 'supply') return isDeviceOn(world, device) ? led : 'off';
  // The other supply powers the fault LED, but only a supply's own input turns it green.
  return (led === 'green' ? hasLink : hasPower(world, device)) ? led : 'off';
}

/** Returns the state of a feed, PDU or UPS. */
export function getPowerSourceState(world: World, source: Device): PowerSourceState {
  const { id, broken, tripped, overloaded, battery } = source;
  if (broken) return 'Failed';
  if (tripped) return 'Tripped';
  if (!hasPower(world, id)) return 'Off';
  if (overloaded) return 'Overloaded';
  return battery?.state === 'onBattery' || isBridgingUtilityFailure(world, source) ? 'OnBattery' : 'Ok';
}

const powerSourceLeds: Partial<Record<PowerSourceState, PartLed>> = {
  Ok: 'green',
  Overloaded: 'flashingAmber',
  OnBattery: 'amber',
};

export const getPowerSourceLed = (world: World, source: Device): PartLed =>
  powerSourceLeds[getPowerSourceState(world, source)] ?? 'off';
