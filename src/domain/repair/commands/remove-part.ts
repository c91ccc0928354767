import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { emitPartEvent, getPartState, partBehaviors, setPartTag } from '../parts.ts';
import { isRemovalUnsafe } from '../removal-risk.ts';
import { putOnCart } from '../spares-cart.ts';
import {
  checkHotSwap,
  checkPartExists,
  checkRepairsAllowed,
  getPart,
  partNameSchema,
} from './part-checks.ts';

export interface RemovePart {
  readonly type: 'removePart';
  readonly part: string;
}

/** Takes a part out of its device, and puts it on the spares cart. */
export const removePart: CommandSpec<RemovePart> = {
  type: 'removePart',
  schema: () => z.strictObject({ part: partNameSchema() }),
  query: (world, { part }) =>
    runChecks([
      () => checkRepairsAllowed(world),
      () => checkPartExists(world, part),
      () => rejectIf(getPartState(world, getPart(world, part)) === 'Absent', 'slot.empty', { part }),
      () => checkHotSwap(world, getPart(world, part)),
    ]),
  unsafe(world, { part: name }) {
    const part = getPart(world, name);
    return isRemovalUnsafe(world, part) ? { rule: 'unprotectedPart', subject: part.name } : null;
  },
  execute(tx, { part: name }) {
    const part = getPart(tx.world, name);
    putOnCart(tx, part.name, partBehaviors[part.kind].remove(tx, part));
    setPartTag(tx, part, false);
    emitPartEvent(tx, 'part.removed', part);
  },
};
