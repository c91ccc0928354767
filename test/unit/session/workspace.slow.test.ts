import { expect, it } from 'vitest';
import { currentRulesMigrationPlan, simVersion } from '#domain';
import { ms } from '#kernel';
import { openAnySave } from '#released';
import { createSession, openSave, resumeSave, type Session } from '#session';
import { getPermissions } from '../../../src/app/game/modes.ts';
import { toRunSource } from '../../../src/app/game/reported-run.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { openPowerShell, readScript, typeScript } from '../../support/powershell-files.ts';

const level = getBuiltInLevel('70-patch-with-a-drain');
const PATH = 'C:\\drain.ps1';
const SCRIPT = 'Get-ClusterNode\nSuspend-ClusterNode NODE2';

function startWithScript(): Session {
  const session = createSession({ level, seed: 7 });
  openPowerShell(session).enter(['Suspend-ClusterNode NODE2']);
  session.advanceTo(ms(5000));
  typeScript(session, PATH, SCRIPT);
  return session;
}

it.each([openSave, resumeSave])('a script survives a save (%#)', (open) => {
  const opened = open(JSON.stringify(startWithScript().save()), () => level);
  expect(opened.ok && readScript(opened.value, PATH)).toBe(SCRIPT);
});

it('a script survives a change of the rules', async () => {
  const { migrations } = currentRulesMigrationPlan;
  const rules = {
    version: simVersion + 1,
    migrations: { ...migrations, [simVersion]: <T>(world: T) => world },
  };
  const opened = await openAnySave(startWithScript().save(), () => level, rules);
  expect(opened.ok && opened.value.base?.rules).toBe(simVersion);
  expect(opened.ok && readScript(opened.value, PATH)).toBe(SCRIPT);
});

it('a script survives an undo and a retry, which edits its own copy', () => {
  const session = startWithScript();
  const retry = session.fork(ms(0));
  session.takeBack(1);
  expect([session.log(), readScript(retry, PATH)]).toEqual([[], SCRIPT]);
  typeScript(retry, PATH, 'changed');
  expect(readScript(session, PATH)).toBe(SCRIPT);
});

it('an open window does not bring back an older version of a script', () => {
  const session = startWithScript();
  const window = openPowerShell(session);
  window.enter([`type ${PATH}`]);
  typeScript(session, PATH, 'changed');
  window.interrupt('');
  expect(readScript(session, PATH)).toBe('changed');
});

it('files change nothing else in a save, and a save holds none of the level’s own scripts', () => {
  const session = createSession({ level: getBuiltInLevel('74-patch-script'), seed: 7 });
  openPowerShell(session).enter(['dir C:\\']);
  const before = session.save();
  typeScript(session, PATH, SCRIPT);
  const { workspace, ...after } = session.save();
  expect(after).toEqual(before);
  expect(workspace?.files.map(({ name }) => name)).toEqual(['drain.ps1']);
});

it('a save with malformed files is rejected', () => {
  const save = { ...startWithScript().save(), workspace: { files: [{ name: 'a.ps1' }], drafts: [] } };
  expect(resumeSave(save, () => level)).toMatchObject({ error: { code: 'malformed', path: 'workspace' } });
});

it('the editor does not claim to have saved a file whose folder is gone', () => {
  expect(openPowerShell(startWithScript()).saveFile('S:\\Gone\\a.ps1', SCRIPT)).toBe(false);
});

it('a problem report leaves out the trainee’s files', async () => {
  const game = {
    session: startWithScript(),
    mode: 'solo',
    can: getPermissions('solo'),
    grading: null,
    isReview: false,
  } as const;
  const report = await toRunSource(createInMemoryStore(), game, undefined).read();
  expect(JSON.stringify(report)).not.toContain('drain.ps1');
  expect(openSave(report?.save, () => level).ok).toBe(true);
});
