import type { FaultSpec } from '../core/fault-spec.ts';
import { rows } from '../core/tables.ts';
import { startConvergence } from './convergence.ts';
import { floodsTrafficOf, hasBrowsers, resolvesClusterAddress } from './lan.ts';

const nlbConsoles = ['nlb-manager', 'switch-and-router', 'command-prompt'];

/**
 * The NLB cluster was switched to multicast mode, and the router has no static ARP entry for it (F2-57). Unless
 * the level says where browsers are, half of them are behind the router [SIM].
 */
const multicastArpFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'nlb-switches',
  consoles: nlbConsoles,
  alsoOfferedOn: 'nlb',
  appliesTo: (world) => world.nlb !== undefined && world.frontEnds !== undefined && hasBrowsers(world),
  inject(tx) {
    if (tx.world.nlb === undefined) return;
    const { staticArp: _entry, arpCaches: _expired, ...nlb } = tx.world.nlb;
    const mode = nlb.mode === 'unicast' ? 'multicast' : nlb.mode;
    tx.setNlb({ ...nlb, mode });
    tx.setSurroundings({ usersFrom: tx.world.surroundings.usersFrom ?? { subnet: 1, outside: 1 } });
    if (mode === nlb.mode) return;
    tx.emit('nlb.modeChanged', nlb.name, { nlb: nlb.name, mode });
    startConvergence(tx);
  },
  heal(tx) {
    if (tx.world.nlb !== undefined) tx.setNlb({ ...tx.world.nlb, staticArp: tx.world.nlb.mode });
  },
  healed: ({ nlb }) => nlb === undefined || resolvesClusterAddress(nlb, 'outside'),
};

/** The NLB hosts are moved to the switch that all servers share, which then floods their traffic (F2-58). */
const switchFloodingFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'nlb-switches',
  consoles: nlbConsoles,
  alsoOfferedOn: 'nlb',
  appliesTo: ({ nlb }) => nlb !== undefined && nlb.mode !== 'igmp',
  inject: (tx) => tx.setSurroundings({ nlbPlug: 'switch' }),
  heal: (tx) => tx.setSurroundings({ nlbPlug: 'vlan' }),
  // Stopping the hosts is not a repair, and neither is revealing the MAC address without a hub (J-4).
  healed: (world) =>
    world.surroundings.nlbPlug === 'switch'
      ? (world.nlb?.mode ?? 'igmp') === 'igmp'
      : !floodsTrafficOf(
          world,
          rows(world, 'node').map(({ id }) => id),
        ),
};

/** Faults in the network around an NLB cluster. */
export const balancingFaults = {
  multicastArp: multicastArpFault,
  switchFlooding: switchFloodingFault,
};
