import type { Disclosure, Selection } from '#cluster-view';
import type { ComputerNode, World } from '#domain';
import {
  isNodeOperational,
  isRunningAsClusterMember,
  isWindowsRunning,
  listClusterNodes,
} from '#domain/selectors';
import { inspectGroup, inspectNetwork, inspectQuorum, inspectResource } from './inspect-cluster.ts';
import { inspectDevice, inspectDisk, inspectNode } from './inspect-hardware.ts';
import { inspectNlb } from './inspect-nlb.ts';
import type { ConsoleLink, Inspection, InspectionContext } from './inspection.ts';

type Inspector<S extends Selection> = (context: InspectionContext, id: S['id']) => Inspection | null;

const inspectors: { readonly [S in Selection as S['kind']]: Inspector<S> } = {
  node: inspectNode,
  group: inspectGroup,
  resource: inspectResource,
  network: inspectNetwork,
  disk: inspectDisk,
  device: inspectDevice,
  quorum: inspectQuorum,
  nlb: inspectNlb,
};

/** Whether Cluster Administrator has a node to connect to. */
export function hasRunningMember(world: World): boolean {
  return listClusterNodes(world).some(({ id }) => isRunningAsClusterMember(world, id));
}

/** Returns a server on which a console can run and connect. */
export function findConsoleServer(world: World, id: ConsoleLink['id']): ComputerNode | undefined {
  if (id === 'cluster-administrator')
    return listClusterNodes(world).find((node) => isNodeOperational(world, node.id));
  const host = world.nlb?.hosts.find(({ node }) => isWindowsRunning(world, node));
  return host === undefined ? undefined : world.entities.node[host.node];
}

/** Without internals, a state is shown only while the console that reports it could connect. */
function limitToConsoles(world: World, disclosure: Disclosure): Disclosure {
  if (disclosure.internals) return disclosure;
  const isConnected = hasRunningMember(world);
  return {
    clusterStates: disclosure.clusterStates && isConnected,
    resources: disclosure.resources && isConnected,
    nlbStates: disclosure.nlbStates && findConsoleServer(world, 'nlb-manager') !== undefined,
    internals: false,
  };
}

/** Gathers what can be shown about the selected object. Returns null if the object does not exist. */
export function inspect(world: World, selection: Selection, disclosure: Disclosure): Inspection | null {
  const inspector = inspectors[selection.kind] as Inspector<Selection>;
  const found = inspector({ world, shows: limitToConsoles(world, disclosure) }, selection.id);
  return found && { ...found, charts: found.charts.filter((chart) => chart in world.charts) };
}
