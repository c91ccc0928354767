import { z } from 'zod/mini';
import { hours, type QueuedEvent } from '#kernel';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { checkRepairsAllowed, driveSizeSchema } from '../../repair/commands/part-checks.ts';
import { addToStock, DELIVERY_MINUTES } from '../../repair/spares-cart.ts';
import { type PartKind, partKinds, type Spare } from '../../repair/world.ts';
import { isTechnicianBusy } from './call-technician.ts';

export interface OrderPart {
  readonly type: 'orderPart';
  readonly kind: PartKind;
  /** Required for a drive. */
  readonly sizeGb?: number;
}

/** Returns the time to ship a part now. While a fault affects users, the technician fetches it instead. */
export const findShippingHours = ({ year, ledger }: World): number | undefined =>
  Object.values(ledger.open).some(({ kind }) => kind !== 'ownAction') ? undefined : year?.rules.deliveryHours;

/** Orders one part for the spares cart. */
export const orderPart: CommandSpec<OrderPart> = {
  type: 'orderPart',
  schema: () => z.strictObject({ kind: z.enum(partKinds), sizeGb: driveSizeSchema() }),
  query: (world, { kind, sizeGb }) =>
    runChecks([
      () => checkRepairsAllowed(world),
      () => rejectIf((kind === 'drive') !== (sizeGb !== undefined), 'part.sizeRequired'),
      () => rejectIf(findShippingHours(world) === undefined && isTechnicianBusy(world), 'technician.busy'),
    ]),
  execute(tx, { type: _, ...spare }) {
    const shippingHours = findShippingHours(tx.world);
    if (shippingHours !== undefined) {
      tx.emit('part.shipped', spare.kind, { partKind: spare.kind, hours: shippingHours });
      tx.schedule('deliveries', { type: 'DELIVERY', spare, shippedAt: tx.world.now }, hours(shippingHours));
      tx.touched = true;
      return;
    }
    tx.emit('part.ordered', spare.kind, { partKind: spare.kind, minutes: DELIVERY_MINUTES });
    tx.schedule('deliveries', { type: 'DELIVERY', spare }, DELIVERY_MINUTES * 60_000);
    // The repair phase starts with the order, so the ledger must be updated now.
    tx.touched = true;
  },
};

export function deliverPart(tx: Tx, event: QueuedEvent): void {
  const spare = event.spare as Spare;
  addToStock(tx, spare);
  tx.emit('part.delivered', spare.kind, { partKind: spare.kind });
  tx.touched = true;
}
