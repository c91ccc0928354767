import { expect, it } from 'vitest';
import sandbox from '../../../src/i18n/locales/de/sandbox.json' with { type: 'json' };

it('calls an injected fault in the German sandbox what its button calls it', () => {
  const text = JSON.stringify(sandbox);
  expect(text).toContain('Störung auslösen');
  expect(text).not.toMatch(/Fehler aus(lösen)?\b/);
});
