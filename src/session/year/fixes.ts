import type { Command, FaultKind, IncidentStatus, World, YearFaultKind } from '#domain';
import {
  findEvsByName,
  findNodeByName,
  findPart,
  findResourceByName,
  findStock,
  getBayOfPart,
  isCard,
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

/** Swaps a part, and orders a spare first if the cart has none. A card needs its server to be off. */
function* replacePart(world: World, { hit }: IncidentStatus): Procedure {
  const part = findPart(world, hit);
  if (part === undefined) return world;
  const spare = {
    kind: part.kind,
    ...(part.kind === 'drive' && { sizeGb: getBayOfPart(world, part).sizeGb }),
  };
  const latest = findStock(world, spare) === undefined ? yield { type: 'orderPart', ...spare } : world;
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
  switch: callTechnician,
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
