import { isRunningAsClusterMember } from '../../cluster/states.ts';
import { chartStatePath } from '../../core/charts.ts';
import { assertDefined } from '../../core/checks.ts';
import { nodeId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import { computerState } from '../../windows/computers.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';
import { computerTargetKinds, nodeIdFromTargetName } from './targets.ts';

/** The operating system hangs or shows a blue screen (F-8). */
const hangFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`computer:${nodeIdFromTargetName(tx.world, hit)}`, { type: 'HANG' }),
  healed: (world, hit) => computerState(world, nodeIdFromTargetName(world, hit)) === 'running',
};

/**
 * The system disk fails, so Windows halts and cannot start again. The trainee must replace the disk and then
 * use Automated System Recovery or reinstall Windows.
 */
const systemDiskFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject(tx, hit) {
    const { id, name } = assertDefined(findNodeByName(tx.world, hit));
    tx.patch('node', id, { systemDisk: 'dead' });
    tx.emit('computer.systemDiskFailed', id, { node: name }, 'error');
    tx.ask(`computer:${id}`, { type: 'SYSTEM_LOST' });
  },
  healed: (world, hit) => world.entities.node[nodeId(hit)]?.systemDisk === undefined,
};

/**
 * The web service stops responding while Windows and the network adapters stay healthy, so NLB does not
 * detect the failure (B-21, F-41). A restart fixes it.
 */
const webHangFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject(tx, hit) {
    const { id, name } = assertDefined(findNodeByName(tx.world, hit));
    tx.patch('node', id, { webHung: true });
    tx.emit('computer.webHung', id, { node: name }, 'error');
  },
  healed: (world, hit) => world.entities.node[nodeId(hit)]?.webHung !== true,
  heal: (tx, hit) => tx.patch('node', nodeId(hit), { webHung: false }),
};

/**
 * The Cluster service on a node terminates unexpectedly. The Service Control Manager restarts it after one
 * minute (W-25, V-51).
 */
const serviceCrashFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`clussvc:${nodeIdFromTargetName(tx.world, hit)}`, { type: 'CRASH' }),
  healed: (world, hit) => isRunningAsClusterMember(world, nodeIdFromTargetName(world, hit)),
};

/**
 * The Cluster service on a node stops responding until the cluster driver's watchdog terminates it (N-34 to
 * N-36, F-8).
 */
const serviceHangFault: FaultSpec = {
  hits: computerTargetKinds,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`clussvc:${nodeIdFromTargetName(tx.world, hit)}`, { type: 'HANG' }),
  heal: (tx, hit) => tx.ask(`clussvc:${nodeIdFromTargetName(tx.world, hit)}`, { type: 'RECOVER' }),
  healed: (world, hit) => chartStatePath(world, `clussvc:${nodeIdFromTargetName(world, hit)}`) !== 'hung',
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly hang: true;
    readonly systemDisk: true;
    readonly webHang: true;
    readonly serviceCrash: true;
    readonly serviceHang: true;
  }
}

/** Faults in Windows and its services. */
export const computerFaults = {
  hang: hangFault,
  systemDisk: systemDiskFault,
  webHang: webHangFault,
  serviceCrash: serviceCrashFault,
  serviceHang: serviceHangFault,
} satisfies FaultSpecsByKind;
