import { expect, it } from 'vitest';
import { jsonLimits } from '#files';
import { initI18n } from '#i18n';
import { readImportFileText } from '../../../src/app/game/saves/read-import.ts';

it('advises exporting a save again if it is too large to import', async () => {
  await initI18n('en');
  expect(await readImportFileText({ size: jsonLimits.progress.bytes + 1 } as Blob)).toEqual({
    ok: false,
    error: expect.stringMatching(/too large.*a saved run or a progress file.*export it from the game again/),
  });
});
