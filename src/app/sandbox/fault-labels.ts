import { faultTargetName } from '#content';
import type { FaultOnTarget, PortId, World } from '#domain';
import { t } from '#i18n';
import { formatPortName } from '#report';
import { formatPartTitle } from '../shell/part-title.ts';
import type { FaultOffer } from './faults/fault-offers.ts';

/** Names a fault and its target. The target is omitted if its name is `selectedName`. */
export function formatFault(world: World, { fault, target }: FaultOnTarget, selectedName = ''): string {
  const kind = t(`values:faultKind.${fault}`);
  const name =
    target.kind === 'part'
      ? formatPartTitle(target.part)
      : faultTargetName(target, (port) => formatPortName(world, port as PortId));
  return name === null || name === selectedName ? kind : `${kind}: ${name}`;
}

function formatSides([{ target }]: FaultOffer): string {
  const sides = target.kind === 'network' ? (target.between ?? []) : [];
  return sides.map((side) => side.join(', ')).join(' | ');
}

/** Explains what a fault does. */
export function describeEffect(offer: FaultOffer): string {
  return t(`sandbox:effect.${offer[0].fault}`, { sides: formatSides(offer) });
}

/** Names a choice in the fault list. Different choices always have different labels. */
export function formatOffer(world: World, offer: FaultOffer, selectedName: string): string {
  const [{ target }] = offer;
  if (target.kind === 'network' && target.between !== undefined) {
    const sides = formatSides(offer);
    return t(offer.length > 1 ? 'sandbox:faults.partitionAll' : 'sandbox:faults.partition', { sides });
  }
  // The part is chosen in a field of its own.
  if (target.kind === 'part' && selectedName !== '') return t(`values:faultKind.${offer[0].fault}`);
  const label = formatFault(world, offer[0], selectedName);
  if (target.kind !== 'resource' || target.seenBy === undefined) return label;
  return `${label} (${target.seenBy === 'isAlive' ? 'IsAlive' : 'LooksAlive'})`;
}
