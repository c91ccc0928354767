import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { listWindowsEvents, runningProcesses } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { translatedLanguageIds } from '#i18n/languages';
import { hours } from '#kernel';
import { sumFreeSpaceMb } from '../../../../src/consoles/disk-management/disk-rows.ts';
import { listEventSources } from '../../../../src/consoles/event-viewer/event-filter.ts';
import {
  getEventAdvice,
  getEventDescription,
  getEventMeaning,
  getEventTitle,
} from '../../../../src/consoles/event-viewer/event-text.ts';
import {
  buildEndProcessCommand,
  getEndProcessDisabledReason,
} from '../../../../src/consoles/task-manager/end-process.ts';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../../../support/database-lab.ts';
import { getNodeByName } from '../cluster-administrator/cluster-fixtures.ts';

const { node, server } = mailboxStore;
const start = buildDatabaseWorld();

describe('Disk Management', () => {
  it('sees free space fall as logs grow, even if nothing else changes', () => {
    const later = new DatabaseLab(start).wait(hours(1)).world;
    expect(later.entities).toBe(start.entities);
    expect(sumFreeSpaceMb(later)).toBeLessThan(sumFreeSpaceMb(start));
  });
});

describe('Task Manager', () => {
  it('ends the selected database tool and leaves the other one running', () => {
    const publicStore = { ...mailboxStore, store: 'Public Folder Store (EVS1)' };
    const lab = new DatabaseLab(start).run(
      { type: 'dismountStore', ...mailboxStore },
      { type: 'dismountStore', ...publicStore },
    );
    lab.attempt({ type: 'runDatabaseTool', ...mailboxStore, tool: 'defragment' });
    lab.attempt({ type: 'runDatabaseTool', ...publicStore, tool: 'checkTables' });
    const listEndable = () =>
      runningProcesses(lab.world, getNodeByName(lab.world, node)).filter(
        (process) => getEndProcessDisabledReason(process) === null,
      );
    const commands = listEndable().map((process) => buildEndProcessCommand(process, node));
    expect(commands).toMatchObject([null, { program: 'eseutil' }, { program: 'isinteg' }]);
    lab.attempt(commands[1] as Command);
    expect(listEndable().map(({ image }) => image)).toEqual(['taskmgr.exe', 'isinteg.exe']);
  });
});

/** Returns the events of backups, restores and every database fault. */
function collectDatabaseEvents() {
  const backUp: Command = { type: 'backUpStores', node, server, backupType: 'normal' };
  const faults = [
    'badPage',
    'storeDamaged',
    'logMissing',
    'dataDriveFull',
    'logDriveFull',
    'tapeDrive',
  ] as const;
  const failures = faults.map((fault) => {
    const lab = new DatabaseLab(start).run({
      type: 'injectFault',
      fault,
      target: { kind: 'evs', evs: server },
    });
    lab.attempt(backUp);
    return lab.wait(hours(24));
  });
  const restore: readonly Command[] = [
    { type: 'dismountStore', ...mailboxStore },
    { type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true },
    { type: 'restoreStore', ...mailboxStore, folder: 'E:\\Restore', lastRestoreSet: true },
  ];
  const restored = new DatabaseLab(start)
    .run(backUp)
    .wait(hours(24))
    .run(...restore);
  const gap = new DatabaseLab(start).run(backUp).wait(hours(24));
  gap.run({ ...backUp, backupType: 'incremental' }, ...restore);
  return [...failures, restored, gap].flatMap(({ world }) => listWindowsEvents(world, node));
}

describe.each(translatedLanguageIds)('Event Viewer in %s', (language) => {
  beforeAll(async () => {
    await initI18n(language);
    await loadTranslations();
  });
  afterAll(() => initI18n('en'));

  it('offers the database sources and has complete text for their events', () => {
    const sources = ['ESE', 'NTBackup', 'Srv', 'VirusScanner'];
    const events = collectDatabaseEvents().filter(({ source }) =>
      [...sources, 'MSExchangeIS'].includes(source),
    );
    expect(listEventSources(events)).toEqual(expect.arrayContaining(sources));
    expect(events.map(({ eventId }) => eventId)).toEqual(
      expect.arrayContaining([
        51, 210, 213, 224, 225, 300, 301, 302, 447, 452, 454, 455, 474, 482, 700, 701, 2013, 8000, 8001, 8003,
        8012, 8019, 9518, 9519,
      ]),
    );
    const texts = events.flatMap((event) =>
      [getEventTitle, getEventDescription, getEventAdvice, getEventMeaning].map(
        (read) => `${event.eventId}: ${read(event)}`,
      ),
    );
    expect([...new Set(texts)].filter((text) => /: $|{{|undefined|\w:\w+\.\w/.test(text))).toEqual([]);
  });
});
