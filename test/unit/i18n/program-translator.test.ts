import { expect, it } from 'vitest';
import { createTranslator, translateEnglish } from '#courseware/translate';

it('selects plural forms and formats numbers, as the game does', () => {
  expect(translateEnglish('consoles-services:count', { count: 1 })).toBe('1 service');
  expect(translateEnglish('prompt-system:format.integer', { value: 1_234_567 })).toBe('1,234,567');
  expect(createTranslator('de')('prompt-system:format.integer', { value: 1024 })).toBe('1.024');
});

it('returns a missing key with its namespace, which other tests look for', () => {
  expect(translateEnglish('events:no.such.key', {})).toBe('events:no.such.key');
});
