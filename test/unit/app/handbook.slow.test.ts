import { describe, expect, it } from 'vitest';
import { listEventsInReferenceEntry } from '#content';
import { getExchangeBuild } from '#domain/selectors';
import { ms } from '#kernel';
import { createSession, runScript, sessionToScriptTarget } from '#session';
import {
  buildHandbookDemo,
  handbookDemos,
  runDemoSteps,
} from '../../../src/app/handbook/demos/handbook-demos.ts';
import { failoverStages } from '../../../src/app/handbook/drawings/sequences.ts';
import { getPageForHelpTopic, listWindowsEventsForPage } from '../../../src/app/handbook/links.ts';
import { type DemoId, handbookPages } from '../../../src/app/handbook/pages.ts';
import { recommendPagesForRun } from '../../../src/app/handbook/recommended-pages.ts';
import { createScenarioSession } from '../../../src/app/study/questions/scenario-session.ts';
import de from '../../../src/i18n/locales/de/handbook.json' with { type: 'json' };
import en from '../../../src/i18n/locales/en/handbook.json' with { type: 'json' };
import { getBuiltInLevel } from '../../levels/support.ts';

/** Opens a handbook sandbox and performs its actions, as the handbook panel does. */
function runSandbox(id: DemoId) {
  const built = buildHandbookDemo(handbookDemos[id]);
  if (!built.ok) throw new Error(built.error);
  const session = createScenarioSession(id, built.value, {}, null);
  const wrong = handbookDemos[id].acts.flatMap(
    (act) => runDemoSteps({ ...built.value, stage: sessionToScriptTarget(session) }, act) ?? [],
  );
  return { wrong, world: session.frame().world, lab: built.value, log: session.log() };
}

describe('handbook', () => {
  it('lists every page once and uses every section, sandbox and diagram', () => {
    expect(handbookPages.map(({ id }) => id).sort()).toEqual(Object.keys(en.page).sort());
    expect(new Set(handbookPages.map(({ section }) => section))).toEqual(new Set(Object.keys(en.section)));
    expect(new Set(handbookPages.map(({ room }) => room))).toEqual(new Set(Object.keys(handbookDemos)));
    expect(new Set(handbookPages.flatMap(({ drawn = [] }) => drawn))).toEqual(
      new Set(Object.keys(en.drawing)),
    );
  });

  it('lists the builds that the simulator reports for each service pack (Y-1, Y-2, Y-3)', () => {
    const builds = [
      getExchangeBuild({}),
      ...([1, 2] as const).map((servicePack) => getExchangeBuild({ servicePack })),
    ];
    expect(builds).toEqual(['6.5.6944.4', '6.5.7226.6', '6.5.7638.2']);
    for (const texts of [en, de])
      for (const build of builds) expect(texts.page['service-packs'].body).toContain(build.slice(0, -2));
  });

  it('contains no fact IDs in its text', () => {
    expect(JSON.stringify([en, de]).match(/\b[A-Z]{1,2}-\d+\b/g)).toBeNull();
  });
});

describe('handbook sandboxes', () => {
  it.each(Object.keys(handbookDemos) as DemoId[])(
    '%s is in the described state before and after each action',
    (id) => {
      expect(runSandbox(id).wrong).toEqual([]);
      const { acts, holds } = handbookDemos[id];
      expect(holds).not.toEqual([]);
      for (const act of acts)
        expect(act.some((step) => step.within ?? step.always ?? step.refused)).toBe(true);
      for (const texts of [en, de]) expect(texts.room[id].acts.split('\n')).toHaveLength(acts.length);
    },
  );

  it('fail to open if their preconditions are not met', () => {
    expect(buildHandbookDemo({ ...handbookDemos.logDrive, before: [] }).ok).toBe(false);
  });

  it('resume after a reload, even if they have setup steps', () => {
    const { world, lab, log } = runSandbox('failback');
    expect(createScenarioSession('failback', lab, {}, { at: world.now, log }).frame().world).toEqual(world);
  });

  it('fail over with the timing shown in the table and diagram', () => {
    const events = runSandbox('seconds').world.events.filter(({ at }) => at > 0);
    const first = (type: string, ...values: string[]) =>
      events.find(
        (event) => event.type === type && values.every((value) => Object.values(event.data).includes(value)),
      );
    const ends = [
      first('quorum.challenged'),
      first('node.removed'),
      first('resource.starting', 'SA (EVS1)'),
      first('resource.starting', 'IS (EVS1)'),
      first('users.restored'),
    ].map((event) => Math.round((event?.at ?? 0) / 1000));
    expect(failoverStages.map(([, end]) => end)).toEqual(ends);
    for (const { page } of [en, de])
      for (const end of ends) expect(page['failover-minute'].body).toContain(`| ${end} s |`);
  });
});

describe('links to the handbook', () => {
  it('map each documented event to exactly one page', () => {
    const keys = Array.from({ length: 100 }, (_, number) => listEventsInReferenceEntry(`V-${number}`))
      .flat()
      .map(({ key }) => key);
    expect(keys).toContain('ClusSvc 1069');
    expect(
      keys.filter(
        (key) => handbookPages.filter(({ id }) => listWindowsEventsForPage(id).includes(key)).length !== 1,
      ),
    ).toEqual([]);
    expect(getPageForHelpTopic({ kind: 'event', id: 'ESE 428' })).toBe('log-drive');
    expect(getPageForHelpTopic({ kind: 'event', id: 'EventLog 6013' })).toBe('events');
  });

  it.each([
    ['ESE 301', 'transaction-logs'],
    ['ESE 225', 'store-backup'],
    ['ESE 452', 'store-restore'],
    ['ESE 474', 'database-repair'],
    ['ClusDisk 1034', 'disk-signatures'],
    ['ClusSvc 1196', 'dns-and-wins'],
    ['MSExchangeIS 9582', 'memory-fragmentation'],
    ['WLBS 18', 'nlb-switches'],
    ['VirusScanner 51', 'database-repair'],
  ])('lead from %s to %s', (id, page) => {
    expect(getPageForHelpTopic({ kind: 'event', id })).toBe(page);
  });

  it('cover failed backups and the way in which a store was recovered', () => {
    expect(recommendPagesForRun(runSandbox('truncation').world, [])).toContain('store-backup');
    expect(recommendPagesForRun(runSandbox('dialTone').world, [])).toEqual(
      expect.arrayContaining(['recovery-storage-group', 'store-restore']),
    );
  });

  it('cover an Exchange service pack installation', () => {
    expect(recommendPagesForRun(runSandbox('servicePack').world, [])).toContain('service-packs');
  });

  it.each([
    ['computerObject', 'computer-objects'],
    ['groupPolicy', 'group-policy'],
    ['directoryAccess', 'directory-access'],
    ['dirtyVolume', 'dirty-volumes'],
    ['diskSignature', 'disk-signatures'],
    ['extendVolume', 'extending-volumes'],
    ['staleRecord', 'dns-and-wins'],
    ['hostHeader', 'host-headers'],
    ['filterDriver', 'node-software'],
    ['multicast', 'nlb-switches'],
  ] as const)('cover the subject of the %s exercise', (demo, page) => {
    expect(recommendPagesForRun(runSandbox(demo).world, [])).toContain(page);
  });

  it("start with a case's cause, but only after the run has ended", () => {
    const level = getBuiltInLevel('45-corrupt-database');
    const session = createSession({ level, seed: 1 });
    const recommend = () => recommendPagesForRun(session.frame().world, []);
    expect(recommend()).not.toContain('database-repair');
    session.advanceTo(ms(level.horizonMs));
    expect(session.frame().world.goal.outcome).toBe('lost');
    expect(recommend()[0]).toBe('database-repair');
  });

  it.each([
    ['13-majority-over-two-sites', 'majority'],
    ['19-four-ways-in', 'evs-settings'],
    ['21-nobody-takes-everything', 'modes'],
  ])('cover the subject of %s, and not the faults that test it', (id, page) => {
    const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
    runScript(session, session.level.reference, session.level.setup.deadlineMs);
    const pages = recommendPagesForRun(session.frame().world, [], id);
    expect(pages.slice(0, 3)).toContain(page);
    expect(pages).not.toContain('hardware');
  });

  it("cover a run's weaknesses, faults and their effects, but not its setup steps", () => {
    expect(recommendPagesForRun(runSandbox('service').world, ['nodePaused'])).toEqual([
      'node-states',
      'cluster-service',
      'failover-minute',
      'best-practice',
    ]);
  });
});
