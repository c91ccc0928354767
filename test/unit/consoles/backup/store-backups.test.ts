import { beforeAll, describe, expect, it } from 'vitest';
import {
  findNodeByName,
  listAllowedDataDriveLetters,
  listJobsByKind,
  listSelectedStores,
} from '#domain/selectors';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { hours } from '#kernel';
import type { TreeNode } from '#ui';
import { formatWeekday } from '../../../../src/consoles/backup/backup-formats.ts';
import { buildCancelCommand, defaultDestination } from '../../../../src/consoles/backup/backup-model.ts';
import {
  type BackupDraft,
  buildSelectionTree,
  getDefaultStoreFile,
  toBackupDraft,
  toBackupSelection,
} from '../../../../src/consoles/backup/backup-selection.ts';
import { buildScheduleCommand, toScheduleDraft } from '../../../../src/consoles/backup/schedule-model.ts';
import { getRestoreResult, listVisibleStoreJobs } from '../../../../src/consoles/backup/store-jobs.ts';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../../../support/database-lab.ts';

const initialWorld = buildDatabaseWorld();
const [drive] = listAllowedDataDriveLetters(initialWorld, new DatabaseLab(initialWorld).evs);
const server = { node: 'A', server: 'EVS1' } as const;
const backUp = { type: 'backUpStores', ...server, backupType: 'normal' } as const;
const restore = {
  type: 'restoreStore',
  ...mailboxStore,
  folder: `${drive}:\\Temp`,
  lastRestoreSet: true,
} as const;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

function getComputer({ world }: DatabaseLab) {
  const computer = findNodeByName(world, 'A');
  if (computer === undefined) throw new Error('Node A does not exist');
  return computer;
}

const buildTree = (lab: DatabaseLab, computer = getComputer(lab)) =>
  buildSelectionTree(i18n.getFixedT(null, 'consoles-backup'), lab.world, computer);

const flatten = (nodes: readonly TreeNode[]): readonly TreeNode[] =>
  nodes.flatMap((node) => [node, ...flatten(node.children ?? [])]);

/** Returns a draft in which the stores at these positions in the tree are checked. */
function check(lab: DatabaseLab, ...positions: readonly number[]): BackupDraft {
  const stores = flatten(buildTree(lab)).filter(({ icon }) => icon === 'mailbox');
  const checkedIds = stores.filter((_store, index) => positions.includes(index)).map(({ id }) => id);
  return { checkedIds, backupType: 'normal', destination: defaultDestination };
}

/** Adds a storage group whose only store has the same name as the first store. */
function createLabWithTwoGroups(): DatabaseLab {
  const second = { ...server, storageGroup: 'Second' };
  return new DatabaseLab(initialWorld).run(
    { type: 'createStorageGroup', ...second, logPath: `${drive}:\\Second`, systemPath: `${drive}:\\Second` },
    {
      type: 'createMailboxStore',
      ...second,
      store: mailboxStore.store,
      database: `${drive}:\\Second\\priv.edb`,
    },
  );
}

describe('the backup selection', () => {
  it('lists virtual servers instead of nodes, and only with the management tools (D-10)', () => {
    const lab = new DatabaseLab(initialWorld);
    const local = ['My Computer', 'System State'];
    expect(flatten(buildTree(lab)).map(({ label }) => label)).toEqual([
      ...local,
      'Microsoft Exchange Server',
      'EVS1',
      'Microsoft Information Store',
      'First Storage Group',
      'Mailbox Store (EVS1)',
      'Public Folder Store (EVS1)',
    ]);
    const withoutTools = { ...getComputer(lab), exchange: null };
    expect(flatten(buildTree(lab, withoutTools)).map(({ label }) => label)).toEqual(local);
  });

  it('selects a fully checked server or storage group as a whole', () => {
    const lab = createLabWithTwoGroups();
    const base = { backupType: 'normal', media: 'Tape' };
    expect(toBackupSelection(lab.evs, check(lab, 0, 1, 2))).toEqual(base);
    expect(toBackupSelection(lab.evs, check(lab, 2))).toEqual({ ...base, storageGroups: ['Second'] });
  });

  it.each([[[0]], [[1]], [[0, 2]], [[1, 2]]])(
    'backs up exactly the stores %j despite a shared name',
    (positions) => {
      const lab = createLabWithTwoGroups();
      const draft = check(lab, ...positions);
      const selection = toBackupSelection(lab.evs, draft);
      expect(lab.attempt({ type: 'backUpStores', ...server, ...selection }).ok).toBe(true);
      expect(listSelectedStores(lab.evs, selection)).toHaveLength(positions.length);
      expect(toBackupDraft(lab.world, lab.evs, selection).checkedIds).toEqual(draft.checkedIds);
    },
  );

  it('saves a schedule that is unchanged when it is edited and saved again', () => {
    const lab = new DatabaseLab(initialWorld);
    const destination = { mediaType: 'file', path: getDefaultStoreFile(lab.world) } as const;
    const draft: BackupDraft = { ...check(lab, 0), backupType: 'incremental', destination };
    const fields = { name: ' Logs ', time: '6:30', days: [4, 0], followsServer: true };
    const command = buildScheduleCommand('A', lab.evs, draft, fields);
    const [saved] = lab.run(command).evs.backupSchedules ?? [];
    if (saved === undefined) throw new Error('The schedule was not saved');
    expect(saved).toMatchObject({ name: 'Logs', time: '06:30' });
    expect(saved.days?.map((day) => formatWeekday(day, 'long'))).toEqual(['Monday', 'Friday']);
    const edited = toBackupDraft(lab.world, lab.evs, saved);
    expect(buildScheduleCommand('A', lab.evs, edited, toScheduleDraft(saved))).toEqual(command);
  });
});

describe('the restore report', () => {
  const createBackedUpLab = () => new DatabaseLab(initialWorld).run(backUp).wait(hours(5));
  const allowRestore = (lab: DatabaseLab) =>
    lab.run(
      { type: 'dismountStore', ...mailboxStore },
      { type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true },
    );
  function getLatestRestore({ world }: DatabaseLab) {
    const job = listJobsByKind(world, 'restoreStore').at(-1);
    if (job === undefined) throw new Error('No restore has run');
    return job;
  }
  const readResult = (lab: DatabaseLab) => getRestoreResult(lab.world, getLatestRestore(lab));

  it('counts the replayed logs, and still does so a day later (D-40)', () => {
    const lab = allowRestore(createBackedUpLab()).run({ ...restore, mountAfterRestore: true });
    const result = readResult(lab);
    expect(result).toMatchObject({ failure: undefined, isInRecoveryGroup: false, state: 'mounted' });
    expect(result.replayedLogs).toBeGreaterThan(1);
    expect(readResult(lab.wait(hours(24)))).toEqual(result);
  });

  it('reports that hard recovery is pending without Last Restore Set (D-39)', () => {
    const lab = allowRestore(createBackedUpLab()).run({ ...restore, lastRestoreSet: false });
    expect(readResult(lab)).toMatchObject({
      isRestored: true,
      replayedLogs: undefined,
      state: 'awaitingRecovery',
    });
  });

  it('reports the logs that are missing (D-42)', () => {
    const lab = createBackedUpLab().run({ ...backUp, backupType: 'incremental' });
    const { gap, failure, replayedLogs } = readResult(allowRestore(lab).run(restore));
    expect(gap?.last).toBeGreaterThan(gap?.first ?? Number.POSITIVE_INFINITY);
    expect(failure?.data).toMatchObject({ reason: 'logGap' });
    expect(replayedLogs).toBeUndefined();
  });

  it('reports that the database went to the recovery storage group (D-54)', () => {
    const lab = createBackedUpLab().run(
      {
        type: 'createRecoveryStorageGroup',
        ...server,
        logPath: `${drive}:\\RSG`,
        systemPath: `${drive}:\\RSG`,
      },
      { type: 'addToRecovery', ...mailboxStore },
      restore,
    );
    expect(readResult(lab)).toMatchObject({
      isInRecoveryGroup: true,
      path: expect.stringContaining(`${drive}:\\RSG`),
    });
  });

  it('cancels a restore without stopping the backup that runs beside it', () => {
    const lab = allowRestore(createBackedUpLab());
    lab.attempt(backUp);
    lab.attempt(restore);
    lab.attempt(buildCancelCommand(lab.world, getComputer(lab), getLatestRestore(lab)));
    expect(readResult(lab)).toMatchObject({ isRestored: false, failure: { data: { reason: 'cancelled' } } });
    expect(listVisibleStoreJobs(lab.world, getComputer(lab))).toMatchObject([
      { jobKind: 'backUpStores', state: 'running' },
      { jobKind: 'restoreStore', state: 'failed' },
    ]);
  });
});
