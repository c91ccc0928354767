import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  describeReason,
  localizeBuiltInName,
  localizeWindowsPath,
  toCanonicalAccountName,
  toCanonicalWindowsPath,
} from '#content';
import { initI18n, loadTranslations, setLanguage, translate } from '#i18n';
import { buildExchangeSetupCommand } from '../../../src/consoles/exchange-setup/setup-form.ts';
import { defaultSetupWizardState } from '../../../src/consoles/exchange-setup/setup-wizard-model.ts';

describe('what German Windows calls its own', () => {
  beforeAll(async () => {
    await initI18n('de');
    await loadTranslations();
  });

  afterAll(() => setLanguage('en'));

  it('are groups and accounts, which commands keep in English', () => {
    expect(localizeBuiltInName('Backup Operators', translate)).toBe('Sicherungs-Operatoren');
    expect(localizeBuiltInName('svc-cluster', translate)).toBe('svc-cluster');
    expect(toCanonicalAccountName('CORP\\domänen-admins', translate)).toBe('CORP\\Domain Admins');
    expect(toCanonicalAccountName('administrators', translate)).toBe('Administrators');
    const reason = {
      reason: 'account.notMember',
      params: { account: 'ada', group: 'Schema Admins' },
    } as const;
    expect(describeReason(reason, translate)).toContain('Schema-Admins');
  });

  it('is the folder of programs, wherever else a path may lead', () => {
    const english = 'C:\\Program Files\\Exchsrvr';
    expect(localizeWindowsPath(english, translate)).toBe('C:\\Programme\\Exchsrvr');
    expect(localizeWindowsPath('C:\\Program Files 2', translate)).toBe('C:\\Program Files 2');
    expect(toCanonicalWindowsPath('c:\\programme\\Exchsrvr', translate)).toBe(english);
    const typed = { ...defaultSetupWizardState.fields, path: 'C:\\Programme\\Exchsrvr' };
    expect(buildExchangeSetupCommand(typed, 'NODE1')).toMatchObject({ path: english });
  });
});
