import { assertDefined } from '../core/checks.ts';
import type { PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Device, InstalledCard } from '../hardware/world.ts';
import type { ChallengeState, Design, DesignAttempt, DesignSheet } from './world.ts';

export const emptyDesignSheet: DesignSheet = {
  quorum: 'disk',
  array: null,
  mirror: null,
  virtualServers: [],
  failoverThreshold: 10,
  allowsFailback: false,
  consoleChanges: [],
};

export const getChallengeState = (world: World): ChallengeState => assertDefined(world.goal.challenge);

/** Returns the attempt that the trainee tested last, which counts if they run out of time. */
export const findLatestAttempt = (world: World): DesignAttempt | undefined =>
  world.goal.challenge?.attempts.at(-1);

const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

const listCardsByPort = ({ cards = [] }: Device): readonly InstalledCard[] =>
  cards.toSorted((a, b) => compareText(a.port, b.port));

/** Maps each card's port to the name that it gets on a new device. Removing a card can leave a gap. */
function renumberCardPorts(device: Device): readonly (readonly [PortId, string])[] {
  const cards = listCardsByPort(device);
  const taken: string[] = device.ports.filter((id) => !cards.some(({ port }) => port === id));
  return cards.map(({ port }) => {
    const prefix = port.replace(/\d+$/, '');
    const renumbered = `${prefix}${taken.filter((id) => id.startsWith(prefix)).length + 1}`;
    taken.push(renumbered);
    return [port, renumbered];
  });
}

/** Returns the current design of a challenge. The order in which the trainee assembled it has no effect. */
export function readDesign(world: World): Design {
  const devices = rows(world, 'device').toSorted((a, b) => compareText(a.name, b.name));
  const renumbered = new Map(devices.flatMap(renumberCardPorts));
  const cables = rows(world, 'cable').map(({ cableKind, from, to }) => {
    const [first = '', second = ''] = [from, to].map((port) => renumbered.get(port) ?? port).toSorted();
    return { kind: cableKind, from: first, to: second };
  });
  return {
    devices: devices
      .filter(({ fromShelf }) => fromShelf === true)
      .map(({ name, model, rack, unit }) => ({ name, model, rack, unit })),
    cards: devices.flatMap((device) =>
      listCardsByPort(device).map(({ slot, card }) => ({ device: device.name, slot, card })),
    ),
    cables: cables.toSorted((a, b) => compareText(a.from, b.from)),
    sheet: getChallengeState(world).sheet,
  };
}
