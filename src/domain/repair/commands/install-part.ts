import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkCableFits } from '../../hardware/devices.ts';
import { findCableRoute } from '../kinds/cables.ts';
import { getBayOfPart } from '../kinds/drives.ts';
import { installTimesMs } from '../kinds/part-behavior.ts';
import { emitPartEvent, getPartState, partBehaviors, reportFailure } from '../parts.ts';
import { isDriveRejected } from '../raid/drives.ts';
import type { Part } from '../slots.ts';
import { findRemovedPart, findStock, getSparesCart, setRemovedParts, takeFromStock } from '../spares-cart.ts';
import type { Spare } from '../world.ts';
import {
  checkHotSwap,
  checkPartExists,
  checkRepairsAllowed,
  driveSizeSchema,
  getPart,
  partNameSchema,
} from './part-checks.ts';

/** Installs a new part from the stock or, with `removed`, the part on the cart that has this label. */
export interface InstallPart {
  readonly type: 'installPart';
  readonly part: string;
  /** The size of a new drive. Defaults to the bay's original size. */
  readonly sizeGb?: number;
  readonly removed?: string;
}

const getNewSpare = (world: World, part: Part, sizeGb: number | undefined): Spare =>
  part.kind === 'drive'
    ? { kind: 'drive', sizeGb: sizeGb ?? getBayOfPart(world, part).sizeGb }
    : { kind: part.kind };

function checkSpare(world: World, part: Part, { sizeGb, removed }: InstallPart): CheckResult {
  if (removed === undefined)
    return rejectIf(findStock(world, getNewSpare(world, part, sizeGb)) === undefined, 'part.outOfStock');
  const spare = findRemovedPart(world, removed);
  return (
    rejectIf(spare === undefined, 'slot.empty', { part: removed }) ??
    rejectIf(spare?.kind !== part.kind, 'part.doesNotFit', { part: part.name })
  );
}

function checkRoute(world: World, part: Part): CheckResult {
  if (part.kind !== 'cable') return null;
  const route = findCableRoute(world, part);
  if (route === undefined) return rejectIf(true, 'part.noCableRoute');
  const result = checkCableFits(world, route.from, route.to, route.cableKind);
  return result.ok ? null : result;
}

/** Puts a part from the spares cart into an empty slot. It enters service after a delay. */
export const installPart: CommandSpec<InstallPart> = {
  type: 'installPart',
  schema: () =>
    z.strictObject({
      part: partNameSchema(),
      sizeGb: driveSizeSchema(),
      removed: z.optional(partNameSchema()),
    }),
  query(world, command) {
    const part = () => getPart(world, command.part);
    const result = runChecks([
      () => checkRepairsAllowed(world),
      () => checkPartExists(world, command.part),
      () => rejectIf(getPartState(world, part()) !== 'Absent', 'slot.occupied', { part: command.part }),
      () => checkHotSwap(world, part()),
      () => checkSpare(world, part(), command),
      () => checkRoute(world, part()),
    ]);
    return result.ok ? { ...result, simSeconds: installTimesMs[part().kind] / 1000 } : result;
  },
  execute(tx, { part: name, sizeGb, removed }) {
    const part = getPart(tx.world, name);
    const old = removed === undefined ? undefined : assertDefined(findRemovedPart(tx.world, removed));
    const spare = old ?? { ...getNewSpare(tx.world, part, sizeGb), condition: 'healthy' };
    emitPartEvent(tx, 'part.installed', part);
    partBehaviors[part.kind].install(tx, part, spare);
    if (old === undefined) takeFromStock(tx, spare);
    else
      setRemovedParts(
        tx,
        getSparesCart(tx.world).removed.filter((one) => one !== old),
      );
    const isRejected = part.kind === 'drive' && isDriveRejected(getBayOfPart(tx.world, part));
    if (isRejected || spare.condition === 'failed') reportFailure(tx, part);
  },
};
