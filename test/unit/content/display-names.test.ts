import { beforeAll, describe, expect, it } from 'vitest';
import { describeCommand, describeDeed, describeDomainEvent, describeReason } from '#content';
import type { Command, DomainEvent } from '#domain';
import { faultKinds } from '#domain';
import { initI18n, loadTranslations, translate } from '#i18n';
import de from '../../../src/i18n/locales/de/values.json' with { type: 'json' };
import en from '../../../src/i18n/locales/en/values.json' with { type: 'json' };

const node = 'NODE2';

describe.each([
  ['en', en],
  ['de', de],
] as const)('display names (%s)', (language, messages) => {
  beforeAll(async () => {
    await initI18n(language);
    await loadTranslations();
  });

  const expectSubject = (command: Command, subject: string) => {
    for (const describe of [describeCommand, describeDeed])
      expect(describe(command, translate)).toContain(subject);
  };

  describe.each(faultKinds)('the %s fault', (fault) => {
    const label = messages.faultKind[fault];

    it('has a label that differs from its ID', () => {
      expect(label).toMatch(/\S/);
      expect(label.toLowerCase()).not.toBe(fault.toLowerCase());
    });

    it('is shown by its label in commands', () => {
      for (const type of ['injectFault', 'healFault', 'callTechnician'] as const) {
        expectSubject({ type, fault, target: { kind: 'node', node } }, `(${label}: ${node})`);
        expectSubject({ type, fault, target: { kind: 'ownerOfEvs' } }, `(${label})`);
      }
    });

    it('is shown by its label in the timeline', () => {
      const data = { fault: 'fault:first', faultKind: fault, hit: node };
      for (const type of [
        'fault.struck',
        'technician.called',
        'technician.mended',
        'technician.foundNothing',
      ]) {
        const line = describeDomainEvent({ type, data } as DomainEvent, translate);
        expect(line).toContain(label);
        expect(line).not.toContain(data.fault);
      }
    });

    it('is shown by its label in rejections', () => {
      for (const reason of ['fault.noTarget', 'fault.mendedByHand', 'fault.notThere'] as const)
        expect(describeReason({ reason, params: { fault } }, translate)).toContain(label);
    });
  });

  it('shows adapters by their port labels', () => {
    const adapters = ['nic2', 'nic1'];
    expectSubject({ type: 'setConnectionEnabled', node, adapter: 'nic1', enabled: true }, 'NIC1');
    expectSubject({ type: 'dissolveTeam', node, adapter: 'nic1' }, 'NIC1');
    expectSubject({ type: 'setBindingOrder', node, adapters }, 'NIC2, NIC1');
    expectSubject({ type: 'teamAdapters', node, adapters, name: 'Team' }, 'NIC2, NIC1');
    expect(describeReason({ reason: 'team.none', params: { node, adapter: 'nic1' } }, translate)).toContain(
      'NIC1',
    );
  });

  it('shows the full name of a Windows edition', () => {
    expectSubject(
      { type: 'installWindows', node, edition: 'enterprise', name: node, workgroup: '', password: '' },
      messages.windowsEdition.enterprise,
    );
  });

  it('translates backup media, but not file paths', () => {
    const backup = { type: 'backUpNode', node, kind: 'systemState' } as const;
    expectSubject({ ...backup, media: 'Tape' }, messages.media.Tape);
    expectSubject({ ...backup, media: 'C:\\state.bkf' }, 'C:\\state.bkf');
  });

  it('translates built-in group names', () => {
    const membership = { node, account: 'clussvc', group: 'Administrators' } as const;
    const group = messages.ownName.Administrators;
    expectSubject({ type: 'addToGroup', ...membership }, group);
    expectSubject({ type: 'removeFromGroup', ...membership }, group);
  });
});
