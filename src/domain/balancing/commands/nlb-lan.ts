import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { type NlbPlug, nlbPlugs } from '../../core/network-environment.ts';
import type { World } from '../../core/world.ts';
import { startConvergence } from '../convergence.ts';
import { changeNlbMode, expireArpCache } from '../lan.ts';
import type { NlbMode } from '../world.ts';
import { getNlbCluster } from './nlb-support.ts';

const checkNlbExists = (world: World) => runChecks([() => rejectIf(world.nlb === undefined, 'nlb.none')]);

export interface SetNlbMode {
  readonly type: 'setNlbMode';
  readonly mode: NlbMode;
}

/** Sets the operation mode of all hosts (J-6, J-10, J-11). */
export const setNlbMode: CommandSpec<SetNlbMode> = {
  type: 'setNlbMode',
  schema: () => z.strictObject({ mode: z.enum(['unicast', 'multicast', 'igmp']) }),
  query(world, { mode }) {
    const result = checkNlbExists(world);
    if (!result.ok || world.nlb?.mode === mode) return result;
    return { ...result, warnings: [{ reason: 'nlb.macAddressChanges', params: {} }] };
  },
  execute(tx, { mode }) {
    const nlb = getNlbCluster(tx.world);
    if (nlb.mode === mode) return;
    changeNlbMode(tx, nlb, mode);
    startConvergence(tx);
  },
};

export interface PlugNlbHosts {
  readonly type: 'plugNlbHosts';
  readonly into: NlbPlug;
}

/** Has the network team connect the hosts' cluster adapters to the server switch, a VLAN or a hub (J-3). */
export const plugNlbHosts: CommandSpec<PlugNlbHosts> = {
  type: 'plugNlbHosts',
  schema: () => z.strictObject({ into: z.enum(nlbPlugs) }),
  query: checkNlbExists,
  execute(tx, { into }) {
    const { name } = getNlbCluster(tx.world);
    tx.setSurroundings({ nlbPlug: into });
    tx.emit('nlb.portsChanged', name, { nlb: name, into });
  },
};

export interface ChangeRouterArp {
  readonly type: 'changeRouterArp';
  readonly action: 'addStaticArp' | 'clearArp';
}

/**
 * Adds a static ARP entry for the cluster's current MAC address (J-7), or clears every entry that the router
 * holds for an earlier one (J-10).
 */
export const changeRouterArp: CommandSpec<ChangeRouterArp> = {
  type: 'changeRouterArp',
  schema: () => z.strictObject({ action: z.enum(['addStaticArp', 'clearArp']) }),
  query: checkNlbExists,
  execute(tx, { action }) {
    expireArpCache(tx, { type: 'EXPIRE', from: 'outside' });
    const { staticArp, ...nlb } = getNlbCluster(tx.world);
    tx.setNlb(action === 'addStaticArp' || staticArp === nlb.mode ? { ...nlb, staticArp: nlb.mode } : nlb);
    tx.emit(action === 'addStaticArp' ? 'router.staticArpAdded' : 'router.arpCleared', nlb.name, {
      address: nlb.address,
    });
  },
};
