import { startConvergence } from '../../balancing/convergence.ts';
import { floodsTrafficOf, resolvesClusterAddress } from '../../balancing/lan.ts';
import { findEvsByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { meetsSslRequirement } from '../../exchange/certificates.ts';
import { protocolSettings } from '../../exchange/exchange-servers.ts';
import { answersToOwaName, putHttpSettings } from '../../exchange/host-headers.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

const hasBrowsers = (world: World): boolean => (world.clients?.owa ?? 0) > 0 && rows(world, 'evs').length > 0;

/** Whether the host headers in Active Directory include the name, so that it survives a failover (I-46). */
function hasLastingHostHeader(world: World, evs: ExchangeVirtualServer): boolean {
  const { iisHostHeaders: _temporary, ...http } = protocolSettings(evs, 'http');
  return answersToOwaName(world, { ...evs, protocols: { http } });
}

/** Outlook Web Access is published under a name to which no EVS's Web site answers (F2-41). */
const newOwaNameFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  appliesTo: hasBrowsers,
  latentFailure: 'protocol.metabaseOverwritten',
  inject(tx) {
    const { directory, surroundings } = tx.world;
    const owaName = `${surroundings.owaName?.startsWith('webmail.') === true ? 'owa' : 'webmail'}.${directory.domain}`;
    tx.setSurroundings({ owaName });
    tx.emit('owa.nameChanged', owaName, { name: owaName });
  },
  heal(tx) {
    const { owaName = '' } = tx.world.surroundings;
    for (const evs of rows(tx.world, 'evs').filter((row) => !hasLastingHostHeader(tx.world, row))) {
      const { iisHostHeaders: _temporary, hostHeaders = [], ...http } = protocolSettings(evs, 'http');
      putHttpSettings(tx, evs, { ...http, hostHeaders: [...hostHeaders, owaName] });
    }
  },
  healed: (world) => rows(world, 'evs').every((evs) => hasLastingHostHeader(world, evs)),
};

function setSslRequired(tx: Tx, name: string, isRequired: boolean): void {
  const evs = findEvsByName(tx.world, name);
  if (evs === undefined) return;
  const { requireSsl: _before, formsAuthentication: _forms, ...http } = protocolSettings(evs, 'http');
  putHttpSettings(tx, evs, isRequired ? { ...http, requireSsl: true } : http);
  tx.emit('protocol.changed', evs.id, { server: evs.name, protocol: 'HTTP' });
}

/** Someone requires SSL on the back-end server, which the front-end servers reach only over HTTP (F2-42). */
const backEndSslFault: FaultSpec = {
  hits: ['evs'],
  targets: 'virtualServers',
  appliesTo: hasBrowsers,
  inject: (tx, hit) => setSslRequired(tx, hit, true),
  heal: (tx, hit) => setSslRequired(tx, hit, false),
  healed(world, hit) {
    const evs = findEvsByName(world, hit);
    return evs === undefined || meetsSslRequirement(world, evs);
  },
};

/**
 * The NLB cluster was switched to multicast mode, and the router has no static ARP entry for it (F2-57). Unless
 * the level says where browsers are, half of them are behind the router [SIM].
 */
const multicastArpFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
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

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly newOwaName: true;
    readonly backEndSsl: true;
    readonly multicastArp: true;
    readonly switchFlooding: true;
  }
}

/** Faults between browsers and Outlook Web Access. */
export const webAccessFaults = {
  newOwaName: newOwaNameFault,
  backEndSsl: backEndSslFault,
  multicastArp: multicastArpFault,
  switchFlooding: switchFloodingFault,
} satisfies FaultSpecsByKind;
