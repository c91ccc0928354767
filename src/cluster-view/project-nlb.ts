import type { World } from '#domain';
import {
  getNlbPhase,
  nlbHostChartId,
  nlbHostStatus,
  OWA_PORT,
  trafficSharesForPort,
} from '#domain/selectors';
import type { Disclosure } from './disclosure.ts';
import { findDelayEnd } from './timers.ts';
import type { NlbView } from './view-model.ts';

export function projectNlb(world: World, { nlbStates, internals }: Disclosure): NlbView | null {
  const { nlb } = world;
  const phase = getNlbPhase(world);
  if (nlb === undefined || phase === null || !nlbStates) return null;
  const shares = trafficSharesForPort(nlb, OWA_PORT);
  const total = shares.reduce((sum, { weight }) => sum + weight, 0);
  return {
    name: nlb.name,
    address: nlb.address,
    // NLB Manager does not show that the hosts have started to miss heartbeats.
    phase: phase === 'missing' && !internals ? 'converged' : phase,
    hosts: nlb.hosts.map((host) => {
      const weight = shares.find(({ node }) => node === host.node)?.weight ?? 0;
      return {
        id: host.node,
        name: world.entities.node[host.node]?.name ?? '',
        status: nlbHostStatus(world, nlb, host),
        share: internals ? weight / Math.max(1, total) : null,
        drainsAt: internals ? findDelayEnd(world, nlbHostChartId(host.node), 'drainMs') : null,
      };
    }),
  };
}
