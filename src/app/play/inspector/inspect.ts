import { type Disclosure, findConnectableNode, getClusterSnapshot, type Selection } from '#cluster-view';
import type { ComputerNode, World } from '#domain';
import { isWindowsRunning } from '#domain/selectors';
import { inspectGroup, inspectNetwork, inspectQuorum, inspectResource } from './inspect-cluster.ts';
import { inspectDevice, inspectDisk, inspectNode } from './inspect-hardware.ts';
import { inspectNlb } from './inspect-nlb.ts';
import { inspectPart } from './inspect-part.ts';
import type { ConsoleLink, Inspection, InspectionContext } from './inspection.ts';
import { describePurpose } from './purpose.ts';

type Inspector<S extends Selection> = (context: InspectionContext, id: S['id']) => Inspection | null;

const inspectors: { readonly [S in Selection as S['kind']]: Inspector<S> } = {
  node: inspectNode,
  group: inspectGroup,
  resource: inspectResource,
  network: inspectNetwork,
  disk: inspectDisk,
  device: inspectDevice,
  part: inspectPart,
  quorum: inspectQuorum,
  nlb: inspectNlb,
};

/** Returns a server on which a console can run and connect. */
export function findConsoleServer(world: World, id: ConsoleLink['id']): ComputerNode | undefined {
  if (id === 'cluster-administrator') return findConnectableNode(world);
  const host = world.nlb?.hosts.find(({ node }) => isWindowsRunning(world, node));
  return host === undefined ? undefined : world.entities.node[host.node];
}

/** Gathers what can be shown about the selected object. Returns null if the object does not exist. */
export function inspect(
  world: World,
  selection: Selection,
  disclosure: Disclosure,
): (Inspection & { readonly purpose: string }) | null {
  const inspector = inspectors[selection.kind] as Inspector<Selection>;
  const { model } = getClusterSnapshot(world, disclosure);
  const shows =
    model.status === 'notResponding' ? { ...disclosure, clusterStates: false, resources: false } : disclosure;
  const context = { world, model, shows };
  const found = inspector(context, selection.id);
  if (found === null) return null;
  const charts = found.charts.filter((chart) => chart in world.charts);
  return { ...found, charts, purpose: describePurpose(context, selection) };
}
