import { minutes } from '#kernel';
import { listClusterNodes } from '../../cluster/members.ts';
import { rows } from '../../core/tables.ts';
import type { FaultSpec, FaultSpecsByKind } from './fault-spec.ts';

/** DNS does not accept name registrations (F-23, R-58). */
const dnsFault: FaultSpec = {
  visitMs: minutes(10),
  hits: ['cluster'],
  targets: 'cluster',
  inject: (tx) => tx.setSurroundings({ dnsDown: true }),
  heal: (tx) => tx.setSurroundings({ dnsDown: false }),
  healed: (world) => !world.surroundings.dnsDown,
};

/**
 * The Cluster service account's password is changed only in Active Directory. Running services are unaffected
 * but cannot log on the next time they start (F-25).
 */
const passwordChangedFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['cluster'],
  targets: 'cluster',
  inject(tx) {
    for (const { id } of listClusterNodes(tx.world)) tx.patch('node', id, { servicePasswordStale: true });
  },
  heal(tx) {
    for (const { id } of rows(tx.world, 'node')) tx.patch('node', id, { servicePasswordStale: false });
  },
  healed: (world) => rows(world, 'node').every((node) => !node.servicePasswordStale),
};

declare module './fault-kinds.ts' {
  interface FaultKindRegistry {
    readonly dns: true;
    readonly passwordChanged: true;
  }
}

/** DNS and Active Directory faults. */
export const directoryFaults = {
  dns: dnsFault,
  passwordChanged: passwordChangedFault,
} satisfies FaultSpecsByKind;
