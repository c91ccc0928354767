import { expect, it } from 'vitest';
import { createI18n } from '#courseware/translate';
import { i18n, initI18n, type Translate } from '#i18n';
import { addPartialBundle } from '../../../src/i18n/instance.ts';

const english = {
  menu: { open: 'Open', close: 'Close' },
  node_one: 'One node',
  node_other: '{{count}} nodes',
};

it('shows English in the game where a language has no text', async () => {
  await initI18n('en');
  expect(i18n.getFixedT('pl', 'app')('shell.cancel')).toBe('Cancel');
});

it('completes a partial translation with English, and leaves the English text unchanged', () => {
  const instance = createI18n({ en: { app: english } });
  addPartialBundle(instance, 'pl', 'app', { menu: { open: 'Otwórz' } });
  expect(instance.getResourceBundle('pl', 'app').menu).toEqual({ open: 'Otwórz', close: 'Close' });
  expect(english.menu.open).toBe('Open');
  // In Polish, 3 takes a plural form that English lacks.
  expect((instance.getFixedT('pl') as Translate)('app:node', { count: 3 })).toBe('3 nodes');
});
