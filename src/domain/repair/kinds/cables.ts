import { assertDefined } from '../../core/checks.ts';
import type { PortId } from '../../core/ids.ts';
import { findCableAtPort, withoutFields } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getOtherEnd, hangCable, plugCable, takeLooseCable, unplugCable } from '../../hardware/cabling.ts';
import type { Part } from '../slots.ts';
import { getSparesCart } from '../spares-cart.ts';
import type { LoosePart } from '../world.ts';
import { cancelInstallTimer, type PartBehavior, startInstallTimer } from './part-behavior.ts';

const portOf = ({ ports }: Part): PortId => assertDefined(ports[0]);

const findLoose = (world: World, part: Part) => world.entities.port[portOf(part)]?.looseCable;

/** Returns the route of the cable that was last removed from this port, which a replacement follows. */
export function findCableRoute(world: World, part: Part): LoosePart['route'] {
  const routes = getSparesCart(world).removed.flatMap(({ route }) => route ?? []);
  return routes.findLast(({ from, to }) => from === portOf(part) || to === portOf(part));
}

function setBroken(tx: Tx, part: Part, broken: boolean): void {
  const [cable, loose] = [findCableAtPort(tx.world, portOf(part)), findLoose(tx.world, part)];
  const flag = broken ? ({ broken } as const) : {};
  if (cable !== undefined) tx.put('cable', cable.id, { ...withoutFields(cable, 'broken'), ...flag });
  if (loose !== undefined) hangCable(tx, { ...withoutFields(loose, 'broken'), ...flag });
}

/** A cable is present while it is connected or hangs loose. */
export const cableBehavior: PartBehavior = {
  getState(world, part) {
    const loose = findLoose(world, part);
    const cable = findCableAtPort(world, portOf(part)) ?? loose;
    if (cable === undefined) return 'Absent';
    if (loose?.isBeingInstalled) return 'Starting';
    return cable.broken ? 'Failed' : 'Ok';
  },
  remove(tx, part) {
    const cable = findCableAtPort(tx.world, portOf(part));
    if (cable !== undefined) unplugCable(tx, cable, portOf(part));
    const { cableKind, hangsFrom, pulledFrom, broken } = assertDefined(takeLooseCable(tx, portOf(part)));
    cancelInstallTimer(tx, part);
    const route = { cableKind, from: pulledFrom, to: hangsFrom };
    return { kind: 'cable', condition: broken ? 'failed' : 'healthy', route };
  },
  install(tx, part, { condition }) {
    const route = assertDefined(findCableRoute(tx.world, part));
    const [pulledFrom, hangsFrom] = [portOf(part), getOtherEnd(route, portOf(part))];
    takeLooseCable(tx, hangsFrom);
    const cable = { cableKind: route.cableKind, hangsFrom, pulledFrom, isBeingInstalled: true } as const;
    hangCable(tx, condition === 'failed' ? { ...cable, broken: true } : cable);
    startInstallTimer(tx, part);
  },
  finishInstalling(tx, part) {
    const loose = findLoose(tx.world, part);
    if (loose?.isBeingInstalled) plugCable(tx, { ...loose, from: loose.pulledFrom, to: loose.hangsFrom });
  },
  fail: (tx, part) => setBroken(tx, part, true),
  heal: (tx, part) => setBroken(tx, part, false),
};
