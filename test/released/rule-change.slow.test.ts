import { describe, expect, it } from 'vitest';
import type { SaveFile } from '#session';
import { loadArchivedEngine } from '../../src/released/archives.ts';
import { nextRules, opened, playRest, read, releases, savedLevels } from './saved-runs.ts';

describe.each(releases)('a save from rules version %s', (release) => {
  it.each(savedLevels(release))('%s can be completed after a rule change', async (id) => {
    const session = await opened(read(release, `${id}.middle`), nextRules);
    expect(session.base).toMatchObject({ rules: Number(release), world: { simVersion: nextRules.version } });
    playRest(session, release, id);
    expect(session.report()).toMatchObject({ outcome: 'won' });
  });
});

it.each(savedLevels('10'))('the archived engine reproduces the released result of %s', async (id) => {
  const save = JSON.parse(read('10', `${id}.end`)) as SaveFile;
  const replayed = (await loadArchivedEngine(save.simVersion))?.openSave(save, () => null);
  expect(replayed?.ok && replayed.value.report()).toEqual(save.report);
});
