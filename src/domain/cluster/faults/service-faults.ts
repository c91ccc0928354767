import { chartStatePath, clusterServiceChartId } from '../../core/charts.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import { computerTargetKinds, nodeIdFromTargetName } from '../../core/fault-spec.ts';
import type { World } from '../../core/world.ts';
import { isRunningAsClusterMember } from '../states.ts';

/** Whether the Cluster service is running on the node that a fault targets. */
export const isTargetMember = (world: World, hit: string): boolean =>
  isRunningAsClusterMember(world, nodeIdFromTargetName(world, hit));

/**
 * The Cluster service on a node terminates unexpectedly. The Service Control Manager restarts it after one
 * minute (W-25, V-51).
 */
const serviceCrashFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'cluster-service',
  isTargetReady: isTargetMember,
  inject: (tx, hit) => tx.ask(clusterServiceChartId(nodeIdFromTargetName(tx.world, hit)), { type: 'CRASH' }),
  healed: isTargetMember,
  // Windows restarts the service automatically, so there is nothing to repair.
  isPresent: () => false,
};

/**
 * The Cluster service on a node stops responding until the cluster driver's watchdog terminates it (N-34 to
 * N-36, F-8).
 */
const serviceHangFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  handbookPage: 'cluster-service',
  isTargetReady: isTargetMember,
  inject: (tx, hit) => tx.ask(clusterServiceChartId(nodeIdFromTargetName(tx.world, hit)), { type: 'HANG' }),
  heal: (tx, hit) => tx.ask(clusterServiceChartId(nodeIdFromTargetName(tx.world, hit)), { type: 'RECOVER' }),
  healed: (world, hit) =>
    chartStatePath(world, clusterServiceChartId(nodeIdFromTargetName(world, hit))) !== 'hung',
};

/** Faults in the Cluster service. */
export const serviceFaults = {
  serviceCrash: serviceCrashFault,
  serviceHang: serviceHangFault,
};
