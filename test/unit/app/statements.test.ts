import { beforeAll, describe, expect, it } from 'vitest';
import { fullDisclosure } from '#cluster-view';
import { initI18n, loadTranslations, translate } from '#i18n';
import { hours, minutes, ms } from '#kernel';
import { layoutOffice } from '#rack/model';
import { createSession, explainRisks, getNextStep, listOpenRisks, returnTo, runScript } from '#session';
import { findOutdatedMessages } from '../../../src/app/game/pager/outdated-messages.ts';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { buildOfficeView, describeOffice, listDesks } from '../../../src/app/play/office/office-view.ts';
import { formatRisk, toRiskLines } from '../../../src/app/play/room/risks/risk-text.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startBackupTemplate } from '../../support/backup-template.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

function start(id: string) {
  const session = createSession({ level: getBuiltInLevel(id), seed: 1 });
  const world = () => session.frame().world;
  return { session, world, wait: (spanMs: number) => session.advanceTo(ms(world().now + spanMs)) };
}

describe('the office', () => {
  it('works, freezes, calls and is relieved as the ledger says', () => {
    const { session, world, wait } = start('03-one-road-too-few');
    expect(listDesks(world(), 4)).toEqual(['working', 'working', 'working', 'working']);
    session.submit({ type: 'offlineGroup', group: 'EVS1' });
    wait(minutes(2));
    expect(listDesks(world(), 4)).toEqual(['calling', 'frozen', 'calling', 'frozen']);
    expect(buildOfficeView(world(), fullDisclosure)?.mail?.fill).toBeGreaterThan(0);
    expect(describeOffice(world(), fullDisclosure)).toMatch(/(\d+) of \1 users cannot work.* queued\.$/);
    session.submit({ type: 'onlineGroup', group: 'EVS1' });
    while (Object.keys(world().ledger.open).length > 0) wait(1000);
    expect(new Set(listDesks(world(), 4))).toEqual(new Set(['relieved']));
    wait(minutes(1));
    expect(new Set(listDesks(world(), 4))).toEqual(new Set(['working']));
  });

  it('is absent until a service has users, and gives way to equipment that needs the width', () => {
    expect(buildOfficeView(start('01-first-cluster').world(), fullDisclosure)).toBeNull();
    const space = { width: 920, height: 620 };
    expect(layoutOffice(space, { width: 700, height: 770 })?.desks).toHaveLength(18);
    expect(layoutOffice(space, { width: 2100, height: 770 })).toMatchObject({
      room: { width: 920 },
      mail: null,
    });
    const [small, frame] = [
      { width: 380, height: 300 },
      { width: 700, height: 770 },
    ];
    expect(layoutOffice(small, frame)).toBeNull();
    expect(layoutOffice(small, frame, true)?.desks).toHaveLength(6);
    const low = { width: 680, height: 150 };
    expect(layoutOffice(low, frame)).toBeNull();
    expect(layoutOffice(low, frame, true)).toMatchObject({ room: { height: 150 }, desks: { length: 3 } });
  });

  it('is nearly empty at night and on Sunday, and still shows an outage', () => {
    const { session, world } = start('03-one-road-too-few');
    session.submit({ type: 'holdPowerButton', device: 'NODE1' });
    const countPeople = (startsAtMs: number) =>
      buildOfficeView({ ...world(), startsAtMs }, fullDisclosure)?.desks.filter(
        (desk) => desk === 'frozen' || desk === 'calling',
      ).length;
    const [monday, sunday] = [0, hours(6 * 24)];
    expect([monday + hours(10), monday + hours(3), sunday + hours(10)].map(countPeople)).toEqual([18, 2, 3]);
  });
});

describe('the open risks (S1)', () => {
  it('include a failing backup and the disk that fills as a result', () => {
    const run = startBackupTemplate();
    const listKinds = () => listOpenRisks(run.session, run.world()).map(({ kind }) => kind);
    expect(listKinds()).toEqual([]);
    run.inject('tapeDrive');
    run.session.advanceTo(minutes(24 * 60));
    expect(listKinds()).toEqual(['backup']);
    while (run.world().events.at(-1)?.type !== 'volume.nearlyFull')
      run.session.advanceTo(run.session.nextEventAt() ?? expect.fail());
    expect(listKinds()).toEqual(['backup', 'diskSpace']);
  });

  it('name a node that is down instead of what follows from it, and the weakness behind the rest (F5)', () => {
    const { session, world } = start('03-one-road-too-few');
    session.submit({ type: 'holdPowerButton', device: 'NODE2' });
    session.advanceTo(minutes(1));
    const risks = explainRisks(session, world(), listOpenRisks(session, world()));
    expect(risks.map(formatRisk)).toEqual(['NODE2 is down', 'no redundant network']);
    expect(toRiskLines(world(), risks)[1]?.text).toMatch(/“Public” network carries no heartbeats/);
  });

  it('name only the exposed service in a case (F5)', () => {
    const level = { ...getBuiltInLevel('06-somebody-elses-cluster'), monitoring: 'full' as const };
    const session = createSession({ level, seed: 1 });
    const { world } = session.frame();
    const lines = toRiskLines(world, explainRisks(session, world, listOpenRisks(session, world)));
    expect(lines[0]?.text).toBe('If the active node fails, EVS1 may not be able to start on another node.');
    expect(lines.map(({ text }) => text).join()).not.toMatch(/NODE2|ARRAY1|Public/);
  });

  it('include a domain controller that is off', () => {
    const { session, world } = start('03-one-road-too-few');
    session.submit({ type: 'holdPowerButton', device: 'DC1' });
    expect(listOpenRisks(session, world())).toContainEqual({ kind: 'controller', name: 'DC1' });
  });
});

it('marks the messages about an earlier outage as outdated (S2)', () => {
  const { session, world, wait } = start('03-one-road-too-few');
  for (const type of ['offlineGroup', 'onlineGroup', 'offlineGroup'] as const) {
    session.submit({ type, group: 'EVS1' });
    wait(minutes(type === 'onlineGroup' ? 5 : 1.5));
  }
  const messages = listPagerMessages(world(), translate).filter(({ event }) =>
    event.type.startsWith('users.'),
  );
  const outdated = findOutdatedMessages(messages, world());
  expect(messages.filter((one) => !outdated.has(one)).map(({ event }) => event.type)).toEqual(['users.lost']);
  expect([...outdated].map(({ event }) => event.type)).toContain('users.restored');
});

it('says that the cluster has stopped trying only while it has (S2)', () => {
  const { session, world, wait } = start('75-one-technician');
  const listCurrent = () => {
    const messages = listPagerMessages(world(), translate);
    const outdated = findOutdatedMessages(messages, world());
    return messages
      .filter((one) => !outdated.has(one) && one.title.startsWith('EVS1'))
      .map(({ event }) => event.type);
  };
  const seen = new Set<string>();
  while (world().now < minutes(5)) {
    wait(1000);
    seen.add(listCurrent().join());
  }
  expect([...seen]).toEqual(['', 'group.failingOver', 'group.failed']);
  expect(listPagerMessages(world(), translate).find(({ title }) => title === 'EVS1 has failed')?.at).toBe(
    world().events.findLast(({ type }) => type === 'group.failed')?.at,
  );
  session.submit({ type: 'onlineGroup', group: 'EVS1' });
  expect(listCurrent()).toEqual([]);
});

it('names the action that has blocked the solution, and finds none after its undo (H2)', () => {
  const { session, wait } = start('68-validate-and-create');
  const steps = session.level.reference.map(({ command }) => command);
  const creation = steps.find((command) => command.type === 'createFailoverCluster') ?? expect.fail();
  for (const command of steps.slice(0, steps.indexOf(creation))) {
    session.submit(command);
    wait(minutes(8));
  }
  expect(getNextStep(session).step.kind).toBe('act');
  expect(session.submit({ ...creation, noStorage: true })).toMatchObject({ ok: true });
  wait(minutes(5));
  const { step } = getNextStep(session);
  const { to } = step.kind === 'undo' ? step : expect.fail();
  expect(to.undone).toMatchObject([{ command: { type: 'createFailoverCluster', noStorage: true } }]);
  returnTo(session, to);
  expect(getNextStep(session).step.kind).toBe('act');
});

it('no longer says that the crossover network is down once the other node has rejoined (S2)', () => {
  const { session, world } = start('53-create-the-cluster');
  runScript(session, session.level.reference, session.level.horizonMs);
  const messages = listPagerMessages(world(), translate);
  const down = messages.filter(({ event }) => event.type === 'network.down');
  expect(down.map((one) => findOutdatedMessages(messages, world()).has(one))).toEqual([true, true]);
});
