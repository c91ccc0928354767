import { describe, expect, it } from 'vitest';
import { minutes } from '#kernel';
import { initialShellState, planCommandLine } from '#prompt';
import {
  buildBackupCommand,
  defaultDestination,
  listBackupSetRows,
} from '../../../../src/consoles/backup/backup-model.ts';
import { groupByStartMenuFolder } from '../../../../src/consoles/desktop/desktop-menu.ts';
import {
  getKeyPressResult,
  initialSetupState,
  keysByPage,
  listAsrBackupSets,
  listAsrSetsWithFloppy,
  needsMediaSelection,
  type SetupState,
} from '../../../../src/consoles/text-mode-setup/setup-pages.ts';
import { createRunAfterExchangeSetup } from '../../../support/after-exchange-setup.ts';
import { getNodeByName } from '../cluster-administrator/cluster-fixtures.ts';

describe('Backup', () => {
  it('opens from Accessories > System Tools and from the command prompt (A-4)', () => {
    expect(groupByStartMenuFolder(['backup']).map(({ folder }) => folder)).toEqual(['systemTools']);
    const run = createRunAfterExchangeSetup();
    expect(planCommandLine(run.world, initialShellState('NODE1'), 'ntbackup').opensConsole).toBe('backup');
    expect(
      planCommandLine(run.world, initialShellState('NODE1'), 'ntbackup backup c:').outcome([], run.world)
        .exitCode,
    ).toBe(50);
  });

  it('builds a command that backs up to tape or to a file', () => {
    expect(buildBackupCommand('NODE1', 'asr', defaultDestination)).toEqual({
      type: 'backUpNode',
      node: 'NODE1',
      kind: 'asr',
      media: 'Tape',
    });
    const file = { mediaType: 'file' as const, path: ' C:\\b.bkf ' };
    expect(buildBackupCommand('NODE1', 'systemState', file).media).toBe('C:\\b.bkf');
    expect(buildBackupCommand('NODE1', 'asr', { mediaType: 'file', path: '' }).media).toBe(' ');
  });

  it('lists the newest backup first and distinguishes floppy disks from ASR backup sets', () => {
    const run = createRunAfterExchangeSetup();
    for (const kind of ['asr', 'systemState', 'asr'] as const) {
      run.do({ type: 'backUpNode', node: 'NODE1', kind, media: 'Tape' });
      run.wait(minutes(26));
    }
    run.do({ type: 'writeRecoveryFloppy', node: 'NODE1' });
    const node = getNodeByName(run.world, 'NODE1');
    expect(listBackupSetRows(node).map(({ id }) => id)).toEqual(['3', '2', '1']);
    expect(listAsrBackupSets(node).map(({ number }) => number)).toEqual([3, 1]);
    expect(listAsrSetsWithFloppy(node).map(({ number }) => number)).toEqual([3]);
  });
});

describe('text-mode Setup', () => {
  const at = (page: SetupState['page'], more: Partial<SetupState> = {}): SetupState => ({
    ...initialSetupState,
    page,
    ...more,
  });

  it('starts ASR with F2, prompts for the floppy disk and media, and goes back with F3', () => {
    expect(getKeyPressResult(initialSetupState, 'enter')).toEqual(at('welcome'));
    expect(getKeyPressResult(at('welcome'), 'f2')).toEqual(at('floppy'));
    expect(getKeyPressResult(at('floppy'), 'enter')).toBeNull();
    expect(needsMediaSelection(at('floppy'))).toBe(true);
    expect(needsMediaSelection(at('floppy', { floppy: 1 }))).toBe(false);
    expect(getKeyPressResult(at('floppy', { floppy: 1 }), 'enter')).toEqual(at('media', { floppy: 1 }));
    expect(getKeyPressResult(at('media', { floppy: 1 }), 'enter')).toBeNull();
    expect(getKeyPressResult(at('media', { floppy: 1, media: 1 }), 'enter')).toBe('begin');
    expect(getKeyPressResult(at('media', { floppy: 1 }), 'f3')).toEqual(at('floppy', { floppy: 1 }));
    expect(getKeyPressResult(at('welcome'), 'enter')).toEqual(at('install'));
    expect(getKeyPressResult(at('install'), 'enter')).toBe('begin');
  });

  it("accepts only the keys listed in each page's status line", () => {
    expect(getKeyPressResult(initialSetupState, 'f2')).toBeNull();
    for (const [page, keys] of Object.entries(keysByPage))
      for (const key of keys)
        expect(
          getKeyPressResult(at(page as SetupState['page'], { floppy: 1, media: 1 }), key),
        ).not.toBeNull();
  });
});
