import { expect, it } from 'vitest';
import { initI18n } from '#i18n';
import { readImportFileText } from '../../../src/app/game/saves/read-import.ts';

it('advises exporting a save again if it is too large to import', async () => {
  await initI18n('en');
  expect(await readImportFileText(new Blob([new Uint8Array(34_000_000)]))).toEqual({
    ok: false,
    error: expect.stringMatching(/too large.*a saved run or a progress file.*export it from the game again/),
  });
});
