import { minutes } from '#kernel';
import { findNameResource, listNameAddresses } from '../../cluster/resources/name-registration.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import { clusterConsoles } from '../../core/fault-spec.ts';
import { findResourceByName, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';

/** DNS answers no queries. Running servers continue, but a System Attendant cannot start (I-27). */
const dnsServerFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'dns-and-wins',
  consoles: [...clusterConsoles, 'dns'],
  latentFailure: 'directoryUnreachable',
  inject: (tx) => tx.setSurroundings({ dnsServerDown: true }),
  heal: (tx) => tx.setSurroundings({ dnsServerDown: false }),
  healed: (world) => world.surroundings.dnsServerDown !== true,
};

const listOtherOldServers = ({ surroundings }: World, evs: string) =>
  (surroundings.oldServers ?? []).filter(({ name }) => !sameName(name, evs));

/** The server that the EVS replaced is turned on again. It claims the address at the next failover (F2-40). */
const oldServerFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['evs'],
  targets: 'virtualServers',
  handbookPage: 'dns-and-wins',
  consoles: clusterConsoles,
  latentFailure: 'duplicateAddress',
  findByReport(world, reported, hit) {
    const parameters = findResourceByName(world, hit)?.parameters;
    return world.surroundings.oldServers?.find(
      ({ name, address }) =>
        (reported === 'duplicateAddress' && address === parameters?.address) ||
        (reported === 'duplicateName' && sameName(name, parameters?.networkName ?? '')),
    )?.name;
  },
  inject(tx, name) {
    const resource = findNameResource(tx.world, name);
    const [address] = resource === undefined ? [] : listNameAddresses(tx.world, resource);
    if (address !== undefined)
      tx.setSurroundings({ oldServers: [...listOtherOldServers(tx.world, name), { name, address }] });
  },
  heal: (tx, name) => tx.setSurroundings({ oldServers: listOtherOldServers(tx.world, name) }),
  healed: (world, evs) => world.surroundings.oldServers?.some(({ name }) => sameName(name, evs)) !== true,
};

/** Name resolution faults that keep an Exchange Virtual Server from starting. */
export const serverNameFaults = {
  dnsServer: dnsServerFault,
  oldServer: oldServerFault,
};
