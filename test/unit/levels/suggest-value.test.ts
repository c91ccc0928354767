import { expect, it } from 'vitest';
import { suggestFormatCorrection } from '../../../src/levels/suggest-format-correction.ts';

it.each([
  ['size', '1,5GB', '1536MB'],
  ['size', '1.5 GB', '1536MB'],
  ['size', '100 gb', '100GB'],
  ['size', '1,5TB', '1536GB'],
  ['size', '1TB', '1024GB'],
  ['size', 'large', null],
  ['duration', '1,5h', '1h30m'],
  ['duration', '0.5h', '30m'],
  ['duration', '20 Min.', '20m'],
  ['duration', '2 hours', '2h'],
  ['duration', '0,5 s', null],
  ['timeOfDay', '9:00', '09:00'],
  ['timeOfDay', '13.30 Uhr', '13:30'],
  ['timeOfDay', '25:00', null],
  ['span', '2,4s', '2.4s'],
  ['slug', 'Power Loss', null],
])('for the %s value %j, suggests %j', (format, found, suggestion) => {
  expect(suggestFormatCorrection(format, found)).toBe(suggestion);
});
