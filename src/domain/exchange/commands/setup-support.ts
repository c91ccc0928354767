import { checkNodeIsMember } from '../../cluster/commands/cluster-checks.ts';
import { isRunningAsClusterMember, resourceState } from '../../cluster/states.ts';
import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { findDiskByLetter, rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import type { ComputerNode, ExchangeComponent, JobKind } from '../../windows/world.ts';
import { findSystemAttendant } from '../exchange-resources.ts';

const setupJobKinds: readonly JobKind[] = ['installExchange', 'installExchangeServicePack', 'removeExchange'];

/** The checks that cluster-aware Setup makes on the cluster. */
export const clusterSetupChecks = (world: World, node: string): readonly (() => CheckResult)[] => [
  () => checkNodeIsMember(world, node),
  () =>
    rejectIf(!isRunningAsClusterMember(world, getNodeByName(world, node).id), 'exchange.serviceNotRunning', {
      node,
    }), // E-37: The Cluster service must be running.
  () =>
    rejectIf(
      !rows(world, 'resource').some(
        (row) =>
          row.resourceType === 'Distributed Transaction Coordinator' &&
          resourceState(world, row.id) === 'Online',
      ),
      'exchange.noMsdtc',
    ), // E-34: An MSDTC resource must be online.
];

/** Checks that Setup is not installing, updating or removing Exchange on another node (E-39a). */
export function checkNoConcurrentSetup(world: World, { id }: ComputerNode): CheckResult {
  const isBusy = rows(world, 'job').some(
    ({ jobKind, state, node }) => setupJobKinds.includes(jobKind) && state === 'running' && node !== id,
  );
  return rejectIf(isBusy, 'exchange.otherNodeInstalling');
}

/** Checks that the node hosts no EVS, so that Setup can replace or remove program files (E-71, E-76). */
export function checkNoEvsOnNode(world: World, { id, name }: ComputerNode): CheckResult {
  const evs = rows(world, 'evs').find(
    (row) => findSystemAttendant(world, row) !== undefined && world.entities.group[row.group]?.owner === id,
  );
  return rejectIf(evs !== undefined, 'exchange.evsOnNode', { evs: evs?.name ?? '', node: name });
}

/** Checks that both components are selected and that the installation folder is on a local disk (E-3). */
export function checkSetupOptions(
  world: World,
  { components, path }: { readonly components: readonly ExchangeComponent[]; readonly path: string },
): CheckResult {
  const isComplete = components.includes('messaging') && components.includes('systemManagement');
  const isLocal =
    /^[A-Za-z]:\\[^"*?<>|]+$/.test(path) && findDiskByLetter(world, path.slice(0, 1)) === undefined;
  return (
    rejectIf(!isComplete, 'exchange.componentsMissing') ??
    rejectIf(!isLocal, 'exchange.pathNotLocal', { path })
  );
}
