import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { checkDeviceOff } from '../../hardware/commands/device-checks.ts';
import { findPart, isCard, type Part } from '../slots.ts';

export const partNameSchema = () => z.string().check(z.minLength(1));

export const driveSizeSchema = () => z.optional(z.int().check(z.positive(), z.lte(2_000)));

export const getPart = (world: World, name: string): Part => assertDefined(findPart(world, name));

/** A design records whole devices and cables, so its workbench has no repairs. */
export const checkRepairsAllowed = ({ goal }: World): CheckResult =>
  rejectIf(goal.challenge !== undefined, 'design.noRepairs');

export const checkPartExists = (world: World, part: string): CheckResult =>
  rejectIf(findPart(world, part) === undefined, 'part.noSuchSlot', { part });

/** Only a card requires its device to be off (HW-22, HW-25, HW-29). */
export const checkHotSwap = (world: World, { kind, device }: Part): CheckResult =>
  isCard(kind) ? checkDeviceOff(world, assertDefined(world.entities.device[device])) : null;
