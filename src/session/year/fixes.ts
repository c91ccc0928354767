import {
  type Command,
  type FaultKind,
  type IncidentStatus,
  listYearIncidents,
  type PartKind,
  type World,
  type YearFaultKind,
} from '#domain';
import {
  findEvsByName,
  findNodeByName,
  findPart,
  findResourceByName,
  findShippingHours,
  findStock,
  getBayOfPart,
  isCard,
  listDeliveries,
  rows,
} from '#domain/selectors';
import {
  getOwnerName,
  issue,
  type Procedure,
  restartEveryNode,
  restartNode,
  rollOutServicePack,
  withNodeDrained,
} from './procedures.ts';

type Fix = (world: World, incident: IncidentStatus) => Procedure;

/** The faults that a year can bring. */
export type IncidentFaultKind = Extract<
  FaultKind,
  YearFaultKind | 'part' | 'predictive' | 'switch' | 'utility' | 'site' | 'partialUpdate'
>;

const callTechnician: Fix = (world, { faultKind, target }) =>
  issue(world, { type: 'callTechnician', fault: faultKind, target });

/** The fault ends without a repair, or restoring service is all that it needs. */
const nothing: Fix = (world) => issue(world);

const getHost = (world: World, evs: string): string =>
  getOwnerName(world, findEvsByName(world, evs)?.group ?? 'grp:');

const getGroupName = (world: World, resource: string): string =>
  world.entities.group[findResourceByName(world, resource)?.group ?? 'grp:']?.name ?? '';

function findSpare(world: World, { hit }: IncidentStatus) {
  const part = findPart(world, hit);
  return (
    part && { kind: part.kind, ...(part.kind === 'drive' && { sizeGb: getBayOfPart(world, part).sizeGb }) }
  );
}

export function hasSpareFor(world: World, incident: IncidentStatus): boolean {
  const spare = findSpare(world, incident);
  return spare !== undefined && findStock(world, spare) !== undefined;
}

/** Whether every failed part of this kind has a shipment, and a new order would come no sooner. */
const isOnItsWay = (world: World, kind: PartKind): boolean =>
  findShippingHours(world) !== undefined &&
  listDeliveries(world).filter(({ spare }) => spare.kind === kind).length >=
    listYearIncidents(world).filter((one) => one.isOpen && findSpare(world, one)?.kind === kind).length;

/** Swaps a part, and orders a spare first if the cart has none. A card needs its server to be off. */
function* replacePart(world: World, incident: IncidentStatus): Procedure {
  const { hit } = incident;
  const [part, spare] = [findPart(world, hit), findSpare(world, incident)];
  if (part === undefined || spare === undefined) return world;
  const needsOrder = !hasSpareFor(world, incident) && !isOnItsWay(world, part.kind);
  const latest = needsOrder ? yield { type: 'orderPart', ...spare } : world;
  if (!hasSpareFor(latest, incident)) return latest;
  const swap: readonly Command[] = [
    { type: 'removePart', part: hit },
    { type: 'installPart', part: hit },
  ];
  if (!isCard(part.kind)) return yield* issue(latest, ...swap);
  const device = world.entities.device[part.device]?.name ?? '';
  const stop: Command =
    findNodeByName(world, device) === undefined
      ? { type: 'pressPowerButton', device }
      : { type: 'shutDownComputer', node: device };
  return yield* withNodeDrained(latest, device, stop, ...swap, { type: 'pressPowerButton', device });
}

/** Returns a fix that takes effect when the node restarts. */
const withRestart = (toCommand: (node: string) => Command): Fix =>
  function* (_world, { hit }) {
    return yield* restartNode(yield toCommand(hit), hit);
  };

/** The stored fix for each cause. Service is restored afterward. */
export const fixes: Readonly<Record<IncidentFaultKind, Fix>> = {
  part: replacePart,
  predictive: replacePart,
  switch: (world, incident) => (incident.source === 'hardware' ? callTechnician : nothing)(world, incident),
  dnsServer: callTechnician,
  firewall: callTechnician,
  passwordChanged: callTechnician,
  staticWins: callTechnician,
  tapeDrive: callTechnician,
  utility: nothing,
  site: nothing,
  controllerRestart: nothing,
  serviceCrash: nothing,
  storeLeftDismounted: nothing,
  memoryFragmented: restartEveryNode,
  partialUpdate: rollOutServicePack,
  filterDriver: withRestart((node) => ({ type: 'controlVirusScanner', node, action: 'uninstall' })),
  offloading: withRestart((node) => ({ type: 'disableOffloading', node })),
  hang: (world, { hit: device }) =>
    issue(world, { type: 'holdPowerButton', device }, { type: 'pressPowerButton', device }),
  webHang: (world, { hit: node }) => issue(world, { type: 'restartIis', node }),
  // A network name registers its address when it comes online (I-21).
  staleRecord: (world, { hit }) => issue(world, { type: 'offlineResource', resource: hit }),
  objectDeleted: (world, { hit }) =>
    issue(world, { type: 'changeComputerObject', name: getGroupName(world, hit), action: 'restore' }),
  letterTaken: (world) =>
    issue(
      world,
      ...rows(world, 'node').flatMap(({ name, localDrives = [] }) =>
        localDrives.map(
          (_, drive): Command => ({ type: 'setLocalDriveLetter', node: name, drive, letter: '' }),
        ),
      ),
    ),
  oldServer: (world, { hit }) =>
    issue(
      world,
      ...(world.surroundings.oldServers ?? []).map(
        ({ address }): Command => ({ type: 'shutDownOldServer', node: getHost(world, hit), address }),
      ),
    ),
  backEndSsl: (world, { hit: server }) =>
    issue(world, {
      type: 'setProtocolProperties',
      node: getHost(world, server),
      server,
      protocol: 'http',
      requireSsl: false,
    }),
  dataDriveFull: (world, { hit: server }) =>
    issue(
      world,
      ...(findEvsByName(world, server)?.looseFiles ?? [])
        .filter(({ kind }) => kind === 'other')
        .map(({ path }): Command => ({ type: 'deleteDataFile', node: getHost(world, server), server, path })),
    ),
};
