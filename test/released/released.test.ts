import { describe, expect, it } from 'vitest';
import { openSave, type SaveFile } from '#session';
import type { ProgressFile } from '../../src/app/platform/progress/progress-file.ts';
import { isSandboxLevelId } from '../../src/app/platform/routes/sandbox-ids.ts';
import { latestVersion, readJsonFixture } from './fixtures.ts';
import { nextRules, openSaveOrThrow, readSaveFixture } from './saved-runs.ts';

it('a sandbox run migrates without being played to its time limit', async () => {
  const { runs } = readJsonFixture<ProgressFile>(`${latestVersion}/progress.json`);
  const saves = runs.filter(({ levelId }) => isSandboxLevelId(levelId)).map(({ save }) => save);
  expect(saves).toHaveLength(2);
  for (const save of saves) {
    const { base } = await openSaveOrThrow(save, nextRules);
    expect([base?.world.simVersion, base?.criteria]).toEqual([nextRules.version, undefined]);
  }
});

describe('a save from the current release', () => {
  it('can be resumed, saved and reopened under the next rules version', async () => {
    const before = await openSaveOrThrow(readSaveFixture('9', '01-first-cluster.middle'));
    const save = JSON.parse(JSON.stringify(before.save())) as SaveFile;
    const after = await openSaveOrThrow(save, nextRules);
    const { world } = after.frame();
    expect(world.now).toBe(before.frame().world.now);
    expect(after.worldAt(0 as never)).toBe(world);
    expect(after.log()).toEqual([]);
    after.submit({ type: 'pressPowerButton', device: 'NODE1' });
    const reopened = openSave(JSON.stringify(after.save()), () => null);
    expect(reopened.ok && reopened.value.hash()).toBe(after.hash());
    expect(reopened.ok && reopened.value.log()).toHaveLength(1);
  });

  it('is rejected if its stored world has been modified', async () => {
    const save = JSON.parse(
      JSON.stringify((await openSaveOrThrow(readSaveFixture('9', '01-first-cluster.middle'))).save()),
    );
    save.world.mailUsers = 1;
    const result = openSave(save, () => null, nextRules);
    expect(result).toMatchObject({ ok: false, error: { code: 'hash', path: 'world' } });
  });
});
