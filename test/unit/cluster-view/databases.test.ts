import { beforeAll, describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot, getLevelDisclosure, projectLogDisks } from '#cluster-view';
import type { World } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { hours, minutes } from '#kernel';
import { consoleIds } from '#levels';
import { layoutWall } from '../../../src/app/play/cluster-view/layout-wall.ts';
import { describeActivity } from '../../../src/app/play/cluster-view/phase-text.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { startBackupTemplate } from '../../support/backup-template.ts';

const inExam = getLevelDisclosure({ tools: consoleIds }, true);

function readWall(world: World, disclosure = fullDisclosure): string {
  const snapshot = getClusterSnapshot(world, disclosure);
  const logDisks = projectLogDisks(world, disclosure);
  const size = { width: 700, height: 700 };
  const input = {
    snapshot,
    logDisks,
    selection: null,
    size,
    textScale: 1,
    now: world.now,
    formatTime: String,
  };
  return layoutWall(input).summary;
}

function readActivity(world: World): string {
  const { activity } = getClusterSnapshot(world, fullDisclosure);
  return activity === null ? '' : describeActivity(world, activity);
}

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('logs and backups in the cluster view', () => {
  it('shows the logs growing during the day and shrinking after the nightly backup', () => {
    const run = startBackupTemplate();
    const freeAfter = (spanMs: number) => {
      run.wait(spanMs);
      return projectLogDisks(run.world(), fullDisclosure)[0]?.freeMb ?? Number.NaN;
    };
    const [morning, evening] = [freeAfter(0), freeAfter(hours(12))];
    expect(readWall(run.world())).toMatch(/EVS1 backup\. Current\. Last full backup 22 h \d\d min ago/);
    expect(morning - evening).toBeGreaterThan(400);
    freeAfter(minutes(65));
    expect(readWall(run.world())).toContain('Backup in progress');
    expect(readActivity(run.world())).toContain('An online backup of EVS1 is running');
    expect(freeAfter(hours(1))).toBeGreaterThan(morning);
  });

  it('moves the log and backup cards to the top only if they would need scrolling', () => {
    const run = startBackupTemplate();
    run.inject('tapeDrive');
    run.wait(hours(72));
    const world = run.world();
    const snapshot = getClusterSnapshot(world, fullDisclosure);
    const logDisks = projectLogDisks(world, fullDisclosure);
    const findCardBottoms = (width: number, height: number) => {
      const input = { snapshot, logDisks, selection: null, textScale: 1, now: world.now, formatTime: String };
      const { figures, scale } = layoutWall({ ...input, size: { width, height } }).drawing;
      return figures
        .filter(({ texts }) => texts.some(({ text }) => /^Logs on|EVS1 backup/.test(text)))
        .map(({ bounds }) => (bounds.y + bounds.height) * scale);
    };
    expect(findCardBottoms(360, 400).map((bottom) => bottom < 130)).toEqual([true, true]);
    expect(findCardBottoms(700, 450).map((bottom) => bottom < 130)).toEqual([true, true]);
    expect(findCardBottoms(700, 1000).map((bottom) => bottom > 500 && bottom < 1000)).toEqual([true, true]);
  });

  it('predicts when the log drive fills up if backups fail', () => {
    const run = startBackupTemplate();
    run.inject('tapeDrive');
    const fullAt = projectLogDisks(run.world(), fullDisclosure)[0]?.fullAt ?? 0;
    run.wait(fullAt - minutes(30));
    expect(readWall(run.world())).toMatch(
      /full in 30 min\. The disk is running out of space.*backup\. Failed/,
    );
    run.wait(minutes(30));
    expect(readWall(run.world())).toMatch(
      /100% used\. 0 MB free\. The disk is full.*Dismounted: log drive full/,
    );
    expect(readActivity(run.world())).toContain('because its log drive is full');
  });

  it('follows a dial-tone recovery', () => {
    const run = startBackupTemplate();
    run.inject('storeDamaged');
    expect(readActivity(run.world())).toContain('its database is damaged');
    run.mountDialTone();
    expect(readWall(run.world())).toContain('300 mailboxes are empty');
    expect(readActivity(run.world())).toContain('dial-tone database');
    run.createRecoveryGroup();
    run.restore();
    expect(readActivity(run.world())).toContain('restored to the recovery storage group');
    run.finishJobs();
    run.merge();
    expect(readWall(run.world())).toContain('Mailbox merge in progress');
    run.finishJobs();
    expect(readWall(run.world())).toContain('300 users connected');
  });

  it('shows neither causes nor a forecast in an exam, and nothing with reduced monitoring', () => {
    const run = startBackupTemplate();
    run.inject('storeDamaged');
    expect(readWall(run.world(), inExam)).toMatch(
      /GB free\. The disk has enough space.*\(EVS1\)\. Dismounted\. /,
    );
    expect(readWall(run.world(), inExam)).not.toMatch(/damaged|full in/);
    const restricted = [
      getLevelDisclosure({ tools: consoleIds, monitoring: 'alarms' }, false),
      getLevelDisclosure({ tools: ['cluster-administrator'] }, false),
    ];
    for (const disclosure of restricted)
      expect(readWall(run.world(), disclosure)).not.toMatch(/Logs|backup|Store/);
  });

  it('does not reveal a fault in an exam by starting to show the server', () => {
    const session = createTemplateSession('active-passive');
    session.advanceTo(minutes(1));
    const before = readWall(session.frame().world, inExam);
    session.submit(
      { type: 'injectFault', fault: 'badPage', target: { kind: 'evs', evs: 'EVS1' } },
      'instructor',
    );
    expect(readWall(session.frame().world, inExam)).toBe(before);
    expect(readWall(session.frame().world)).toContain('EVS1 backup');
  });
});
