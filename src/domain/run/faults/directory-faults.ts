import { minutes } from '#kernel';
import { members } from '../../cluster/members.ts';
import { rows } from '../../core/tables.ts';
import type { FaultGroup, FaultSpec } from './fault-spec.ts';

/** DNS takes no registrations (F-23, R-58). */
const dnsFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['cluster'],
  targets: 'cluster',
  inject: (tx) => tx.setSurroundings({ dnsDown: true }),
  heal: (tx) => tx.setSurroundings({ dnsDown: false }),
  healed: (world) => !world.surroundings.dnsDown,
};

/** Somebody changed the service account's password in the directory only: what runs goes on, what starts cannot log on (F-25). */
const passwordChangedFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['cluster'],
  targets: 'cluster',
  inject(tx) {
    for (const { id } of members(tx.world)) tx.patch('node', id, { servicePasswordStale: true });
  },
  heal(tx) {
    for (const { id } of rows(tx.world, 'node')) tx.patch('node', id, { servicePasswordStale: false });
  },
  healed: (world) => rows(world, 'node').every((node) => !node.servicePasswordStale),
};

declare module './fault-kinds.ts' {
  interface FaultKinds {
    readonly dns: true;
    readonly passwordChanged: true;
  }
}

/** DNS and Active Directory faults. */
export const directoryFaults = { dns: dnsFault, passwordChanged: passwordChangedFault } satisfies FaultGroup;
