import { z } from 'zod';
import type { Device, World } from '#domain';
import {
  findDeviceByName,
  findPart,
  getOutputWatts,
  getPartLed,
  getPartState,
  getPowerSourceLed,
  getPowerSourceState,
  getRaidState,
  getUpsRuntimeMs,
  isPowerSource,
  listRaidDisks,
  partLeds,
} from '#domain/selectors';
import { defineExpectation, type ExpectationCheckResult, type PropertyValues } from '../definitions.ts';
import { formatTimeSpan, lunSchema, nameSchema, optionalSpanToMs, spanSchema } from '../fields.ts';
import { getLunNumber } from '../lab-equipment.ts';
import { compareState, stateFields } from '../states.ts';

function findPowerSource(world: World, name: string): Device | undefined {
  const device = findDeviceByName(world, name);
  return device !== undefined && isPowerSource(device) ? device : undefined;
}

export const findUnknownPart = (world: World, name: string): ExpectationCheckResult =>
  (findPart(world, name) ?? findPowerSource(world, name)) === undefined
    ? `part ${name} does not exist`
    : null;

const findRaidDisk = (world: World, lun: string | number) =>
  listRaidDisks(world).find(({ number }) => number === getLunNumber(world, lun));

const boundsOf = <S extends z.ZodType>(value: S) =>
  z.strictObject({ atLeast: value.optional(), atMost: value.optional() });

const powerFields = { watts: boundsOf(z.number()), runtime: boundsOf(spanSchema) };

const isWithin = (value: number, atLeast = value, atMost = value): boolean =>
  atLeast <= value && value <= atMost;

function comparePower(
  world: World,
  name: string,
  { watts, runtime }: PropertyValues<typeof powerFields>,
): ExpectationCheckResult {
  const source = findPowerSource(world, name);
  if (source === undefined)
    return (watts ?? runtime) === undefined ? null : `${name} is not a feed, PDU or UPS`;
  const output = getOutputWatts(world, source.id);
  if (!isWithin(output, watts?.atLeast, watts?.atMost)) return `${name} delivers ${output} W`;
  if (runtime === undefined) return null;
  const runtimeMs = getUpsRuntimeMs(world, source);
  if (runtimeMs === null) return `${name} has no battery`;
  return isWithin(runtimeMs, optionalSpanToMs(runtime.atLeast), optionalSpanToMs(runtime.atMost))
    ? null
    : `${name} has a runtime of ${formatTimeSpan(runtimeMs)}`;
}

function readPart(world: World, name: string) {
  const [part, source] = [findPart(world, name), findPowerSource(world, name)];
  if (part !== undefined) return { state: getPartState(world, part), led: getPartLed(world, part) };
  return source && { state: getPowerSourceState(world, source), led: getPowerSourceLed(world, source) };
}

export const partExpectations = {
  /** The state of the RAID set behind a disk. A set is `Ok` while data is copied back from a hot spare (HW-18). */
  raid: defineExpectation({
    schema: lunSchema,
    properties: stateFields,
    findUnknownName: (world, lun) =>
      findRaidDisk(world, lun) === undefined ? `disk ${lun} has no RAID set` : null,
    check(world, lun, expected) {
      const disk = findRaidDisk(world, lun);
      return disk === undefined
        ? `disk ${lun} has no RAID set`
        : compareState(`the RAID set of ${lun}`, getRaidState(world, disk), expected);
    },
  }),
  /** The state and LED of a part, feed, PDU or UPS (HW-41). A power source also has `watts`, and a UPS has a `runtime`. */
  part: defineExpectation({
    schema: nameSchema,
    properties: { ...stateFields, led: z.enum(partLeds), ...powerFields },
    findUnknownName: findUnknownPart,
    check(world, name, expected) {
      const actual = readPart(world, name);
      if (actual === undefined) return findUnknownPart(world, name);
      if ((expected.led ?? actual.led) !== actual.led) return `the LED of ${name} is ${actual.led}`;
      return compareState(name, actual.state, expected) ?? comparePower(world, name, expected);
    },
  }),
};
