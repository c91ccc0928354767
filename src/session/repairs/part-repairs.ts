import { type Command, listYearIncidents, type PartKind, type World } from '#domain';
import {
  findNodeByName,
  findPart,
  findShippingHours,
  findStock,
  getBayOfPart,
  getPartState,
  getSparesCart,
  isCard,
  isDeviceOn,
  listDeliveries,
} from '#domain/selectors';
import { issue, type Procedure, withNodeDrained } from './procedure.ts';

function findSpare(world: World, name: string) {
  const part = findPart(world, name);
  return (
    part && { kind: part.kind, ...(part.kind === 'drive' && { sizeGb: getBayOfPart(world, part).sizeGb }) }
  );
}

export function hasSpareFor(world: World, part: string): boolean {
  const spare = findSpare(world, part);
  return spare !== undefined && findStock(world, spare) !== undefined;
}

/** Whether every failed part of this kind has a shipment, and a new order would come no sooner. */
const isOnItsWay = (world: World, kind: PartKind): boolean =>
  findShippingHours(world) !== undefined &&
  listDeliveries(world).filter(({ spare }) => spare.kind === kind).length >=
    listYearIncidents(world).filter((one) => one.isOpen && findSpare(world, one.hit)?.kind === kind).length;

/** A card needs its server to be off. */
function workOnPart(world: World, name: string, ...work: readonly Command[]): Procedure {
  const part = findPart(world, name);
  if (part === undefined || !isCard(part.kind) || !isDeviceOn(world, part.device))
    return issue(world, ...work);
  const device = world.entities.device[part.device]?.name ?? '';
  const stop: Command =
    findNodeByName(world, device) === undefined
      ? { type: 'pressPowerButton', device }
      : { type: 'shutDownComputer', node: device };
  return withNodeDrained(world, device, stop, ...work, { type: 'pressPowerButton', device });
}

/** Swaps a part, and orders a spare first if the cart has none. */
export function* replacePart(world: World, part: string): Procedure {
  const spare = findSpare(world, part);
  if (spare === undefined) return world;
  const needsOrder = !hasSpareFor(world, part) && !isOnItsWay(world, spare.kind);
  const latest = needsOrder ? yield { type: 'orderPart', ...spare } : world;
  if (!hasSpareFor(latest, part)) return latest;
  return yield* workOnPart(latest, part, { type: 'removePart', part }, { type: 'installPart', part });
}

/** Finds the working part on the cart that was taken out of a slot which is still empty. */
export function findPulledPart(world: World, name: string) {
  const part = findPart(world, name);
  return part === undefined || getPartState(world, part) !== 'Absent'
    ? undefined
    : getSparesCart(world).removed.findLast(({ from, condition }) => from === name && condition !== 'failed');
}

/** Puts back a working part, because a drive still holds its data. Any other part is replaced. */
export function restorePart(world: World, part: string): Procedure {
  const pulled = findPulledPart(world, part);
  return pulled === undefined
    ? replacePart(world, part)
    : workOnPart(world, part, { type: 'installPart', part, removed: pulled.label });
}
