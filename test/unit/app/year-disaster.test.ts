import { beforeAll, expect, it } from 'vitest';
import { type Command, listYearLapses, type World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { DAY_MS, hours, ms } from '#kernel';
import { playYear, type Session, scriptedOperator } from '#session';
import { listRecoverySteps } from '../../../src/app/play/recovery/recovery-steps.ts';
import { listRemarks } from '../../../src/app/year/customer-reaction.ts';
import { listFindings } from '../../../src/app/year/findings.ts';
import { listStoryLines } from '../../../src/app/year/story-text.ts';
import { quietRules, startYear } from '../../support/years.ts';

/** Two drives of the database LUN fail in the first half of this year. */
const SEED = 6;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const worldOf = (session: Session): World => session.frame().world;
const wait = (session: Session, delayMs: number) => session.advanceTo(ms(worldOf(session).now + delayMs));
const listNotes = (session: Session) => listStoryLines(worldOf(session)).flatMap(({ notes }) => notes);

function neglectUntilOutage(): Session {
  const session = startYear(SEED, quietRules);
  while (countAllAffectedUsers(worldOf(session)) === 0)
    session.advanceTo(session.nextEventAt() ?? expect.fail());
  wait(session, hours(1));
  return session;
}

it.each([
  { lun: 1, bays: [1, 2], letter: 'Q', lapses: [] },
  { lun: 2, bays: [3, 4], letter: 'S', lapses: [] },
  { lun: 3, bays: [6, 7], letter: 'L', lapses: [{ kind: 'lostMail' }] },
])(
  'the recovery steps restore service after the RAID set of drive $letter fails',
  ({ lun, bays, letter, lapses }) => {
    const session = startYear(1, quietRules);
    const follow = (step: RegExp, ...commands: readonly Command[]) => {
      expect(listFindings(worldOf(session))[0]).toMatch(step);
      for (const command of commands) {
        expect(session.submit(command), command.type).toMatchObject({ ok: true });
        wait(session, hours(4));
      }
    };
    const drives = bays.map((bay) => `ARRAY1/bay${bay}`);
    for (const part of drives)
      session.submit({ type: 'injectFault', fault: 'part', target: { kind: 'part', part } }, 'instructor');
    wait(session, hours(1));
    const swaps = drives.flatMap((part): Command[] => [
      { type: 'orderPart', kind: 'drive', sizeGb: 72 },
      { type: 'removePart', part },
      { type: 'installPart', part },
    ]);
    const node = 'NODE1';
    const disk = { node, disk: lun };
    follow(/RAID set .* has failed/, ...swaps, { type: 'replaceArrayDisk', disk: lun });
    follow(
      new RegExp(`is empty.*Disk ${letter}`),
      { type: 'initialiseDisk', ...disk },
      { type: 'formatVolume', ...disk, fileSystem: 'NTFS', label: '', letter },
    );
    const [, signature = ''] = /dumpcfg -s(\w+)/.exec(listRecoverySteps(worldOf(session)).join()) ?? [];
    follow(/signature/, { type: 'writeDiskSignature', ...disk, signature });
    if (letter === 'Q')
      follow(
        /resetquorumlog/,
        { type: 'startClusterService', node, switches: '/resetquorumlog' },
        { type: 'startClusterService', node: 'NODE2' },
      );
    else follow(/Bring the group online/, { type: 'onlineGroup', group: 'EVS1' });
    for (const name of letter === 'Q' ? [] : ['Mailbox Store', 'Public Folder Store']) {
      const store = { node, server: 'EVS1', storageGroup: 'First Storage Group', store: `${name} (EVS1)` };
      follow(
        new RegExp(`^${name}`),
        { type: 'setStoreProperties', ...store, canBeOverwritten: true },
        {
          type: 'restoreStore',
          ...store,
          folder: 'S:\\Restore',
          lastRestoreSet: true,
          mountAfterRestore: true,
        },
      );
    }
    wait(session, DAY_MS);
    const world = worldOf(session);
    expect([listRecoverySteps(world), countAllAffectedUsers(world)]).toEqual([[], 0]);
    expect(listYearLapses(world)).toEqual(lapses);
  },
);

it('the story names both drives of a failed RAID set, and credits a repair that prevents the failure', () => {
  const lost = neglectUntilOutage();
  const saved = playYear(startYear(SEED, quietRules), scriptedOperator, worldOf(lost).now);
  wait(lost, 8 * DAY_MS);
  expect(listNotes(lost).filter((note) => note.startsWith('The RAID set of LUN 2 failed'))).toHaveLength(2);
  expect(listRemarks(worldOf(lost), []).at(-1)?.text).toContain('ending the contract');
  expect(listNotes(saved).join()).toContain('You replaced it before another drive');
});
