import { describe, expect, it } from 'vitest';
import { currentRulesMigrationPlan } from '#domain';
import { FIRST_RECORDED_RULES_VERSION, openSave, type SaveFile } from '#session';
import { loadArchivedEngine } from '../../src/released/archives.ts';
import { nextRules, openSaveOrThrow, readSaveFixture, releasedVersions } from './saved-runs.ts';

it('every earlier rules version that a server may have stored has an archived engine', async () => {
  const versions = [...releasedVersions.map(Number), currentRulesMigrationPlan.version - 1].filter(
    (version) => version >= FIRST_RECORDED_RULES_VERSION,
  );
  for (const version of versions)
    expect(await loadArchivedEngine(version), `rules ${version}`).not.toBeNull();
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
