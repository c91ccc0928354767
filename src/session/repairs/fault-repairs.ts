import type { Command, FaultKind, FaultTarget, IncidentStatus, World } from '#domain';
import {
  computerState,
  findDiskByLetterOrMountPath,
  findDynamicQuorum,
  findEvsByName,
  findLatestAsrSet,
  findNodeByName,
  findPart,
  findResourceByName,
  getExpectedSignature,
  getSparesCart,
  getStorageAccessKey,
  listClusterNodes,
  nicsOf,
  protocolSettings,
  rows,
} from '#domain/selectors';
import { reconnect } from './cable-repairs.ts';
import { restoreDamagedStores, returnQuarantinedLogs } from './database-repairs.ts';
import { replacePart } from './part-repairs.ts';
import {
  getGroupOfResource,
  getHostOfEvs,
  getOwnerName,
  issue,
  type Procedure,
  restartEveryNode,
  restartNode,
  rollOutServicePack,
  whileOffline,
} from './procedure.ts';
import { listLogMoves } from './restore-service.ts';

/** A fault that has occurred. `hit` is the name of the affected object. */
export interface FaultOccurrence extends Partial<Pick<IncidentStatus, 'source'>> {
  readonly faultKind: FaultKind;
  readonly target: FaultTarget;
  readonly hit: string;
}

type Repair = (world: World, fault: FaultOccurrence) => Procedure;

const callTechnician: Repair = (world, { faultKind, target }) =>
  issue(world, { type: 'callTechnician', fault: faultKind, target });

/** The fault ends without a repair, or restoring service is all that it needs. */
const nothing: Repair = (world) => issue(world);

const swapPart: Repair = (world, fault) =>
  findPart(world, fault.hit) === undefined
    ? callTechnician(world, { ...fault, faultKind: 'switch', target: { kind: 'device', device: fault.hit } })
    : replacePart(world, fault.hit);

/** Returns the repair of a part that the technician replaces, unless the level leaves that to the trainee. */
const swapOrCall =
  (toPart: (hit: string) => string): Repair =>
  (world, fault) =>
    getSparesCart(world).isSelfService === true && findPart(world, toPart(fault.hit)) !== undefined
      ? replacePart(world, toPart(fault.hit))
      : callTechnician(world, fault);

/** Returns a repair that takes effect when the node restarts. */
const withRestart = (toCommand: (node: string) => Command): Repair =>
  function* (_world, { hit }) {
    return yield* restartNode(yield toCommand(hit), hit);
  };

/** Returns a repair that is one command on the node that hosts the affected resource's disk. */
const onDisk =
  (toCommand: (target: { node: string; disk: number }, signature: string) => Command): Repair =>
  (world, { hit }) => {
    const { group = 'grp:', parameters = {} } = findResourceByName(world, hit) ?? {};
    const disk = world.entities.disk[parameters.disk ?? 'disk:']?.number ?? 0;
    return issue(
      world,
      toCommand({ node: getOwnerName(world, group), disk }, getExpectedSignature(world, parameters)),
    );
  };

/** The first node to start rebuilds the log, and the others then join it. */
const resetQuorumLog: Repair = (world) => {
  const node = listClusterNodes(world).find(({ id }) => computerState(world, id) === 'running')?.name ?? '';
  const stops = listClusterNodes(world).map(
    ({ name }): Command => ({ type: 'stopClusterService', node: name }),
  );
  return issue(world, ...stops, { type: 'startClusterService', node, switches: '/resetquorumlog' });
};

/** Replaces the system disk, and restores the node from its ASR backup set. */
const restoreNode: Repair = (world, { hit: node }) => {
  const row = findNodeByName(world, node);
  const set = row && findLatestAsrSet(row);
  if (set === undefined) return issue(world);
  const replace: readonly Command[] = [
    { type: 'holdPowerButton', device: node },
    { type: 'replaceSystemDisk', node },
    { type: 'pressPowerButton', device: node },
  ];
  return issue(world, ...(row?.systemDisk === 'dead' ? replace : []), {
    type: 'restoreNode',
    node,
    floppy: set.number,
    media: set.number,
  });
};

/** Gives each IP Address resource the mask that the nodes now use. */
const updateMasks: Repair = function* (world) {
  let latest = world;
  const nics = listClusterNodes(world).flatMap((node) => nicsOf(world, node));
  for (const { name: resource, parameters } of rows(world, 'resource')) {
    const [first] = parameters.address?.split('.') ?? [];
    const mask = nics.find(({ address }) => address.startsWith(`${first}.`))?.mask;
    const network = rows(latest, 'network').find((one) => one.mask === mask)?.name;
    if (mask === undefined || network === undefined || mask === parameters.mask) continue;
    latest = yield* whileOffline(latest, resource, {
      type: 'setResourceProperties',
      resource,
      parameters: { mask, network },
    });
  }
  return latest;
};

const setHttp = (world: World, server: string, settings: { requireSsl: false } | { hostHeaders: string[] }) =>
  ({
    type: 'setProtocolProperties',
    node: getHostOfEvs(world, server),
    server,
    protocol: 'http',
    ...settings,
  }) as const;

const repairs: Readonly<Record<FaultKind, Repair>> = {
  // Hardware
  power: (world, { hit }) => reconnect(world, hit),
  cable: (world, { hit }) => reconnect(world, hit),
  nic: swapOrCall((port) => port),
  // A vendor turns a device back on when their work is done.
  switch: (world, fault) =>
    ((fault.source ?? 'hardware') === 'hardware' ? callTechnician : nothing)(world, fault),
  site: nothing,
  utility: nothing,
  part: swapPart,
  predictive: swapPart,
  cacheBattery: swapOrCall((array) => `${array}/battery`),

  // Windows
  hang: (world, { hit: device }) =>
    issue(world, { type: 'holdPowerButton', device }, { type: 'pressPowerButton', device }),
  systemDisk: restoreNode,
  webHang: (world, { hit: node }) => issue(world, { type: 'restartIis', node }),
  filterDriver: withRestart((node) => ({ type: 'controlVirusScanner', node, action: 'uninstall' })),
  offloading: withRestart((node) => ({ type: 'disableOffloading', node })),

  // Disks
  disk: callTechnician,
  raidFailure: (world, { hit }) =>
    issue(world, { type: 'replaceArrayDisk', disk: findDiskByLetterOrMountPath(world, hit)?.number ?? 0 }),
  // The cluster checks a dirty volume before it comes online (H-3).
  dirty: nothing,
  signature: onDisk((target, signature) => ({ type: 'writeDiskSignature', ...target, signature })),
  letterTaken: (world) =>
    issue(
      world,
      ...rows(world, 'node').flatMap(({ name, localDrives = [] }) =>
        localDrives.map(
          (_, drive): Command => ({ type: 'setLocalDriveLetter', node: name, drive, letter: '' }),
        ),
      ),
    ),

  // The cluster
  serviceCrash: nothing,
  serviceHang: nothing,
  sick: nothing,
  crash: nothing,
  hangs: nothing,
  monitorCrash: nothing,
  quorumFull: callTechnician,
  quorumLogCorrupt: resetQuorumLog,
  quorumLogMissing: resetQuorumLog,
  witness: callTechnician,
  witnessKey(world) {
    const witness = findDynamicQuorum(world)?.witness;
    return witness?.kind === 'cloud'
      ? issue(world, {
          type: 'setWitness',
          witness: { kind: 'cloud', account: witness.account, accessKey: getStorageAccessKey(world) },
        })
      : issue(world);
  },

  // Networks and names
  cut: callTechnician,
  gateway: callTechnician,
  firewall: callTechnician,
  maskChanged: updateMasks,
  duplicateAddress: callTechnician,
  duplicateName: callTechnician,
  dns: callTechnician,
  dnsServer: callTechnician,
  staticWins: callTechnician,
  // A network name registers its address when it comes online (I-21).
  staleRecord: (world, { hit }) => whileOffline(world, hit),
  foreignRecord(world, { hit }) {
    const { group = 'grp:', parameters } = findResourceByName(world, hit) ?? {};
    const name = parameters?.networkName ?? '';
    return whileOffline(world, hit, { type: 'deleteDnsRecord', node: getOwnerName(world, group), name });
  },
  oldServer: (world, { hit }) =>
    issue(
      world,
      ...(world.surroundings.oldServers ?? []).map(
        ({ address }): Command => ({ type: 'shutDownOldServer', node: getHostOfEvs(world, hit), address }),
      ),
    ),
  multicastArp: (world) => issue(world, { type: 'changeRouterArp', action: 'addStaticArp' }),
  switchFlooding: (world) => issue(world, { type: 'plugNlbHosts', into: 'vlan' }),

  // Active Directory
  passwordChanged: callTechnician,
  controllerRestart: nothing,
  objectDeleted: (world, { hit }) =>
    issue(world, { type: 'changeComputerObject', name: getGroupOfResource(world, hit), action: 'restore' }),
  auditRightRemoved: (world) => issue(world, GRANT_AUDITING),

  // Exchange
  partialUpdate: rollOutServicePack,
  memoryFragmented: restartEveryNode,
  mtaAlert: nothing,
  backEndSsl: (world, { hit }) => issue(world, setHttp(world, hit, { requireSsl: false })),
  newOwaName: (world) =>
    issue(
      world,
      ...rows(world, 'evs').map((evs) => {
        const { hostHeaders = [] } = protocolSettings(evs, 'http');
        return setHttp(world, evs.name, { hostHeaders: [...hostHeaders, world.surroundings.owaName ?? ''] });
      }),
    ),

  // Databases
  logDriveFull: (world) => issue(world, ...listLogMoves(world)),
  dataDriveFull: (world, { hit: server }) =>
    issue(
      world,
      ...(findEvsByName(world, server)?.looseFiles ?? [])
        .filter(({ kind }) => kind === 'other')
        .map(
          ({ path }): Command => ({
            type: 'deleteDataFile',
            node: getHostOfEvs(world, server),
            server,
            path,
          }),
        ),
    ),
  badPage: (world, { hit }) => restoreDamagedStores(world, hit),
  storeDamaged: (world, { hit }) => restoreDamagedStores(world, hit),
  logMissing: (world, { hit }) => returnQuarantinedLogs(world, hit),
  mailLoop: nothing,
  replay: nothing,
  storeLeftDismounted: nothing,
  tapeDrive: callTechnician,
};

/** Exchange needs this right on the domain controllers (O-32). */
export const GRANT_AUDITING: Command = {
  type: 'setPolicyUserRight',
  policy: 'domainControllers',
  right: 'manageAuditing',
  account: 'Exchange Enterprise Servers',
  granted: true,
};

/** Removes the cause of a fault. Whatever it has stopped must be started afterward. */
export const repairFault: Repair = (world, fault) => repairs[fault.faultKind](world, fault);
