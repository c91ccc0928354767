import { describe, expect, it } from 'vitest';
import type { CommandResult, ComputerNode } from '#domain';
import {
  buildJoinDomainCommand,
  getChangeDisabledReason,
  getComputerIdentity,
} from '../../../../src/consoles/system-properties/computer-name.ts';
import { RackRoomFixture } from './rack-room-fixture.ts';

const node = new RackRoomFixture().boot().node('NODE1');
const identity = (fields: Partial<ComputerNode>) => getComputerIdentity({ ...node, ...fields });

describe('System Properties', () => {
  it('shows the full computer name and its domain or workgroup (L-46)', () => {
    expect(identity({})).toEqual({
      fullName: 'NODE1.corp.example',
      kind: 'domain',
      memberOf: 'corp.example',
      needsRestart: false,
    });
    expect(identity({ domain: null })).toMatchObject({ fullName: 'NODE1', kind: 'workgroup' });
    expect(identity({ domain: null, domainAfterRestart: 'corp.example' })).toMatchObject({
      fullName: 'NODE1.corp.example',
      needsRestart: true,
    });
  });

  it('disables Change only if every domain name would be rejected', () => {
    const rejection = (reason: 'domain.alreadyMember' | 'directory.unreachable'): CommandResult => ({
      ok: false,
      reason,
      params: {},
    });
    expect(getChangeDisabledReason(rejection('domain.alreadyMember'))?.reason).toBe('domain.alreadyMember');
    expect(getChangeDisabledReason(rejection('directory.unreachable'))).toBeNull();
    expect(getChangeDisabledReason({ ok: true, warnings: [] })).toBeNull();
    expect(buildJoinDomainCommand('NODE1', ' corp.example ').domain).toBe('corp.example');
  });
});
