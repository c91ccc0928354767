import { expect, it } from 'vitest';
import { translateEnglish } from '#courseware/translate';
import { resolveMovedKey } from '../../../src/app/study/questions/hot-area/moved-keys.ts';

it.each([
  'events:line.node.joined',
  'events:value.port.outlet',
  'events:ownName.Administrators',
  'events:programFiles',
  'events:windows.1069.title',
  'events:windowsVariant.clusterFatal.title',
])('a question file can still use the released key %s', (key) => {
  const current = resolveMovedKey(key);
  expect(translateEnglish(current, {})).not.toBe(current);
});

it('leaves a current key unchanged', () => {
  expect(resolveMovedKey('values:programFiles')).toBe('values:programFiles');
});
