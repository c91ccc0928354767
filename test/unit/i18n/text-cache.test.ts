import { afterAll, expect, it, vi } from 'vitest';
import { initI18n, loadTranslations, setLanguage, translate } from '#i18n';
import { withTextCache } from '../../../src/i18n/text-cache.ts';

afterAll(() => setLanguage('en'));

it('translates a key once for each set of values and each version', () => {
  let version = 'a';
  const lookUp = vi.fn((key: string, values: { count: number }) => `${version} ${key} ${values.count}`);
  const cached = withTextCache(lookUp, () => version);
  expect([1, 2, 1].map((count) => cached('users', { count }))).toEqual([
    'a users 1',
    'a users 2',
    'a users 1',
  ]);
  expect(lookUp).toHaveBeenCalledTimes(2);
  version = 'b';
  expect(cached('users', { count: 1 })).toBe('b users 1');
});

it('follows a language change', async () => {
  await initI18n('en');
  await loadTranslations();
  expect(translate('incident:wrapUp.confirm', {})).toBe('End run');
  await setLanguage('de');
  expect(translate('incident:wrapUp.confirm', {})).toBe('Durchlauf beenden');
});
