import { describe, expect, it } from 'vitest';
import { currentRules } from '#domain';
import { FIRST_RECORDED_RULES, openSave, type SaveFile } from '#session';
import { loadArchivedEngine } from '../../src/released/archives.ts';
import { nextRules, opened, playRest, read, releases, savedLevels } from './saved-runs.ts';

describe.each(releases)('a save from rules version %s', (release) => {
  it.each(savedLevels(release))('%s can be resumed and completed', async (id) => {
    const session = await opened(read(release, `${id}.middle`));
    playRest(session, release, id);
    expect(session.report()).toMatchObject({ outcome: 'won' });
  });

  it.each(savedLevels(release))('%s keeps its debrief after a rule change', async (id) => {
    const today = await opened(read(release, `${id}.end`));
    const later = await opened(read(release, `${id}.end`), nextRules);
    expect(later.report()).toMatchObject({ outcome: 'won' });
    expect(later.report()).toEqual(today.report());
    expect(later.frame().world.events).toEqual(today.frame().world.events);
  });
});

it('every earlier rules version that a server may have stored has an archived engine', async () => {
  const versions = [...releases.map(Number), currentRules.version - 1].filter(
    (one) => one >= FIRST_RECORDED_RULES,
  );
  for (const version of versions)
    expect(await loadArchivedEngine(version), `rules ${version}`).not.toBeNull();
});

describe('a save from the current release', () => {
  it('can be resumed, saved and reopened under the next rules version', async () => {
    const before = await opened(read('9', '01-first-cluster.middle'));
    const save = JSON.parse(JSON.stringify(before.save())) as SaveFile;
    const after = await opened(save, nextRules);
    const { world } = after.frame();
    expect(world.now).toBe(before.frame().world.now);
    expect(after.worldAt(0 as never)).toBe(world);
    expect(after.log()).toEqual([]);
    after.submit({ type: 'pressPowerButton', device: 'NODE1' });
    const again = openSave(JSON.stringify(after.save()), () => null);
    expect(again.ok && again.value.hash()).toBe(after.hash());
    expect(again.ok && again.value.log()).toHaveLength(1);
  });

  it('is rejected if its stored world has been modified', async () => {
    const save = JSON.parse(JSON.stringify((await opened(read('9', '01-first-cluster.middle'))).save()));
    save.world.mailUsers = 1;
    const result = openSave(save, () => null, nextRules);
    expect(result).toMatchObject({ ok: false, error: { code: 'hash', path: 'world' } });
  });
});
