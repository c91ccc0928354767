import { isActive } from '../../cluster/states.ts';
import { chartPath } from '../../core/charts.ts';
import { must } from '../../core/checks.ts';
import { nodeId } from '../../core/ids.ts';
import { nodeNamed } from '../../core/tables.ts';
import { computerState } from '../../windows/computers.ts';
import type { FaultGroup, FaultSpec } from './fault-spec.ts';
import { aComputer, hitNode } from './targets.ts';

/** The operating system hangs or shows a blue screen (F-8). */
const hangFault: FaultSpec = {
  hits: aComputer,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`computer:${hitNode(tx.world, hit)}`, { type: 'HANG' }),
  healed: (world, hit) => computerState(world, hitNode(world, hit)) === 'running',
};

/**
 * The disk dies that Windows starts from: what runs stops where it stands, and there is no next start. A new disk, and
 * Automated System Recovery or a new Windows on it, are the work of the trainee's own hands.
 */
const systemDiskFault: FaultSpec = {
  hits: aComputer,
  targets: 'computers',
  inject(tx, hit) {
    const { id, name } = must(nodeNamed(tx.world, hit));
    tx.patch('node', id, { systemDisk: 'dead' });
    tx.emit('computer.systemDiskFailed', id, { node: name }, 'error');
    tx.ask(`computer:${id}`, { type: 'SYSTEM_LOST' });
  },
  healed: (world, hit) => world.entities.node[nodeId(hit)]?.systemDisk === undefined,
};

/** The web service hangs and answers no browser, while Windows and its adapters are well: load balancing does not notice (B-21, F-41). Restarting the computer mends it. */
const webHangFault: FaultSpec = {
  hits: aComputer,
  targets: 'computers',
  inject(tx, hit) {
    const { id, name } = must(nodeNamed(tx.world, hit));
    tx.patch('node', id, { webHung: true });
    tx.emit('computer.webHung', id, { node: name }, 'error');
  },
  healed: (world, hit) => world.entities.node[nodeId(hit)]?.webHung !== true,
  heal: (tx, hit) => tx.patch('node', nodeId(hit), { webHung: false }),
};

/** The Cluster service of a node ends unexpectedly; the Service Control Manager restarts it after a minute (W-25, V-51). */
const serviceCrashFault: FaultSpec = {
  hits: aComputer,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`clussvc:${hitNode(tx.world, hit)}`, { type: 'CRASH' }),
  healed: (world, hit) => isActive(world, hitNode(world, hit)),
};

/** The Cluster service of a node answers nobody any more; the watchdog of the driver below ends it (N-34 to N-36, F-8). */
const serviceHangFault: FaultSpec = {
  hits: aComputer,
  targets: 'computers',
  inject: (tx, hit) => tx.ask(`clussvc:${hitNode(tx.world, hit)}`, { type: 'HANG' }),
  heal: (tx, hit) => tx.ask(`clussvc:${hitNode(tx.world, hit)}`, { type: 'RECOVER' }),
  healed: (world, hit) => chartPath(world, `clussvc:${hitNode(world, hit)}`) !== 'hung',
};

declare module './fault-kinds.ts' {
  interface FaultKinds {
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
} satisfies FaultGroup;
