import { expect } from 'vitest';
import type { Command } from '#domain';
import { ms } from '#kernel';
import type { Session } from '#session';
import { createDesignSession } from '../../../src/app/sandbox/designs/design-level.ts';
import { injectFaults } from '../../../src/app/sandbox/faults/fault-commands.ts';

/**
 * The sandbox design with two domain controllers. The Cluster service account is disabled and locked out, NODE2
 * is not in Exchange Domain Servers, and the Exchange servers have lost the auditing right.
 */
export function brokenDirectorySession(): Session {
  const session = createDesignSession('backups');
  const commands: readonly Command[] = [
    { type: 'setUserProperties', name: 'svc-cluster', disabled: true, locked: true },
    {
      type: 'setExchangeGroupMembership',
      group: 'Exchange Domain Servers',
      member: 'NODE2',
      isMember: false,
    },
  ];
  for (const command of commands) expect(session.submit(command).ok).toBe(true);
  injectFaults(session, [{ fault: 'auditRightRemoved', target: { kind: 'cluster' } }]);
  session.advanceTo(ms(1_000));
  return session;
}
