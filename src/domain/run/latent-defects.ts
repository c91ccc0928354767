import { listClusterNodes } from '../cluster/members.ts';
import type { World } from '../core/world.ts';
import { listScoredEvss } from '../exchange/availability.ts';
import { isSslRequired, nodesWithoutCertificate } from '../exchange/certificates.ts';
import { storesOf } from '../exchange/stores.ts';
import type { ExchangeVirtualServer } from '../exchange/world.ts';
import type { ComputerNode } from '../windows/world.ts';

/** A defect that no alarm reports, and that causes an outage only at a later restart, failover or read. */
export interface LatentDefect {
  readonly defect: 'oldPassword' | 'noCertificate' | 'badPage' | 'logicalErrors';
  /** The name of the affected node or store. */
  readonly subject: string;
}

/** Front-end servers connect without SSL, so a certificate would not help them (E-75). */
export const listNodesLackingCertificate = (world: World): readonly ComputerNode[] =>
  listScoredEvss(world)
    .filter((evs) => isSslRequired(evs) && world.frontEnds === undefined)
    .flatMap((evs) => nodesWithoutCertificate(world, evs));

const listStoreDefects = (evs: ExchangeVirtualServer): readonly LatentDefect[] =>
  storesOf(evs).flatMap(({ store: { name, file } }) =>
    (['badPage', 'logicalErrors'] as const)
      .filter((defect) => file?.[defect] !== undefined)
      .map((defect) => ({ defect, subject: name })),
  );

export const listLatentDefects = (world: World): readonly LatentDefect[] => [
  ...listClusterNodes(world)
    .filter(({ servicePasswordStale }) => servicePasswordStale)
    .map(({ name }) => ({ defect: 'oldPassword', subject: name }) as const),
  ...listNodesLackingCertificate(world).map(
    ({ name }) => ({ defect: 'noCertificate', subject: name }) as const,
  ),
  ...listScoredEvss(world).flatMap(listStoreDefects),
];
