import type { Device, PortId, World } from '#domain';
import {
  findDeviceByName,
  findNodeByName,
  hasPower,
  isRunningAsClusterMember,
  listClusterNodes,
  rows,
} from '#domain/selectors';
import { ms } from '#kernel';
import { injectFailure, simulateAftermath, TRIAL_LIMIT_MS, type Trial } from './run-trial.ts';

/** What would remove a single point of failure. `names` are the devices or services that it concerns. */
export interface Remedy {
  readonly kind:
    | 'standby'
    | 'vote'
    | 'frontEnd'
    | 'controller'
    | 'switch'
    | 'team'
    | 'path'
    | 'storage'
    | 'quorumDisk'
    | 'power'
    | 'site';
  readonly names: readonly string[];
}

const kindByDevice = {
  domainController: 'controller',
  lanSwitch: 'switch',
  hub: 'switch',
  fcSwitch: 'path',
  fcHub: 'path',
  storageArray: 'storage',
} as const;

const findDeviceAt = ({ entities }: World, port: PortId): Device | undefined =>
  entities.device[entities.port[port]?.device ?? 'dev:'];

/** Lists the devices that lose power in a failure and are needed, or else all that lose it. */
function listUnpowered(fork: World, trial: Trial, trials: readonly Trial[]): readonly string[] {
  const failed = injectFailure(fork, trial);
  const lost = rows(fork, 'device')
    .filter(({ id, deviceKind }) =>
      deviceKind === 'server' || deviceKind in kindByDevice
        ? hasPower(fork, id) && !hasPower(failed, id)
        : false,
    )
    .map(({ name }) => name);
  const needed = lost.filter((name) =>
    trials.some(({ part, recovered }) => !recovered && part.kind === 'device' && part.name === name),
  );
  return needed.length > 0 ? needed : lost;
}

/** A node's failure either costs the quorum, or leaves its services without a node that can take them. */
function findServerRemedy(fork: World, trial: Trial, name: string): Remedy {
  if (findNodeByName(fork, name)?.clusterMember !== true) return { kind: 'frontEnd', names: [name] };
  const after = simulateAftermath(injectFailure(fork, trial), ms(fork.now + TRIAL_LIMIT_MS));
  const others = listClusterNodes(after).filter((node) => node.name !== name);
  const names = trial.outages.flatMap(({ evs, recovered }) => (recovered ? [] : evs));
  const hasLostQuorum = others.length > 0 && !others.some(({ id }) => isRunningAsClusterMember(after, id));
  return { kind: hasLostQuorum ? 'vote' : 'standby', names };
}

function findCableRemedy(fork: World, ends: readonly PortId[], isStorage: boolean): Remedy {
  const devices = ends.flatMap((port) => findDeviceAt(fork, port) ?? []);
  const host = devices.find(({ deviceKind }) => deviceKind === 'server' || deviceKind === 'domainController');
  const names = (host ? [host] : devices).map(({ name }) => name);
  if (isStorage) return { kind: 'path', names };
  if (host === undefined) return { kind: 'switch', names };
  if (host.deviceKind === 'domainController') return { kind: 'controller', names };
  return { kind: fork.frontEnds?.includes(host.name) ? 'frontEnd' : 'team', names };
}

/** Returns the remedy for a trial from which service did not recover. `trials` are all trials of the same world. */
export function findRemedy(fork: World, trial: Trial, trials: readonly Trial[]): Remedy {
  const { part } = trial;
  const power = (): Remedy => ({ kind: 'power', names: listUnpowered(fork, trial, trials) });
  if (part.kind === 'site') return { kind: 'site', names: [part.name] };
  if (part.kind === 'witness') return { kind: 'vote', names: [] };
  if (part.kind === 'cable')
    return part.cableKind === 'power'
      ? power()
      : findCableRemedy(fork, [part.from, part.to], ['fc', 'scsi'].includes(part.cableKind));
  if (part.kind === 'disk') {
    const quorum = fork.entities.resource[fork.cluster?.quorumResource ?? 'res:']?.parameters.disk;
    return {
      kind: fork.entities.disk[quorum ?? 'disk:']?.volume?.letter === part.letter ? 'quorumDisk' : 'storage',
      names: [],
    };
  }
  if (part.kind === 'part')
    return {
      kind: ['drive', 'battery'].includes(part.partKind) ? 'storage' : 'path',
      names: part.name.split('/', 1),
    };
  const kind = findDeviceByName(fork, part.name)?.deviceKind ?? part.deviceKind;
  if (kind === 'server') return findServerRemedy(fork, trial, part.name);
  return kind in kindByDevice
    ? { kind: kindByDevice[kind as keyof typeof kindByDevice], names: [part.name] }
    : power();
}
