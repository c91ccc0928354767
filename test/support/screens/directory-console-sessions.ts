import { expect } from 'vitest';
import type { Command } from '#domain';
import { ms } from '#kernel';
import type { Session } from '#session';
import { injectFaults } from '../../../src/app/sandbox/faults/fault-commands.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';

/**
 * The sandbox template with two domain controllers. The Cluster service account is disabled and locked out, NODE2
 * is not in Exchange Domain Servers, and the Exchange servers have lost the auditing right.
 */
export function brokenDirectorySession(): Session {
  const session = createTemplateSession('backups');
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
