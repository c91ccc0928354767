import { describe, expect, it } from 'vitest';
import { pseudoLocalizeText, pseudoLocalizeTree } from '../../../src/i18n/pseudo-locale.ts';

describe('pseudo-locale', () => {
  it('accents letters, adds brackets and grows by about a third', () => {
    const text = 'Bring the group online';
    const out = pseudoLocalizeText(text);
    expect(out).toMatch(/^\[Ɓŕîñĝ ţĥé ĝŕöûþ öñļîñé/);
    expect(out.endsWith(']')).toBe(true);
    expect(out.length - 2).toBeGreaterThanOrEqual(Math.floor(text.length * 1.3));
    expect(out.length - 2).toBeLessThanOrEqual(Math.ceil(text.length * 1.4));
  });

  it.each(['{{count}} users', 'a <b>bold</b> word', '$t(common:yes) and {{ name }}', 'x &amp; y'])(
    'preserves placeholders and markup in %s',
    (text) => {
      for (const token of text.match(/\{\{[^}]*\}\}|<[^>]+>|\$t\([^)]*\)|&\w+;/g) ?? []) {
        expect(pseudoLocalizeText(text)).toContain(token);
      }
    },
  );

  it('matches the longest word and the total length of the longest translation', () => {
    const german = 'Eigenschaften der Clustergruppe und ihrer Ressourcen';
    const out = pseudoLocalizeText('Group properties', [german]);
    expect(out).toContain('Çļûšţéŕĝŕöûþþé'.slice(0, 8));
    expect(out.length).toBeGreaterThanOrEqual(german.length);
    expect(pseudoLocalizeTree({ a: 'Go' }, [{ a: 'Los geht es' }])).toEqual({
      a: expect.stringMatching(/^.{13,}$/),
    });
  });

  it('preserves empty strings and processes nested objects', () => {
    expect(pseudoLocalizeText('')).toBe('');
    expect(pseudoLocalizeTree({ a: { b: 'No' } })).toEqual({ a: { b: expect.stringMatching(/^\[Ñö.*\]$/) } });
  });
});
