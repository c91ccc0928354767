import { describe, expect, it } from 'vitest';
import type { Command, Design } from '#domain';
import { hours, minutes } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  awardDesignMedal,
  buildDesign,
  createSession,
  DESIGN_SEED,
  evaluateDesign,
  findBestAttempt,
  getBill,
  getChallengeRules,
  getOutcome,
  getStage,
  listFailures,
  listPowerLoads,
  listReferenceDesigns,
  listTestStates,
  reportAsItStands,
  runTrial,
} from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { getNamedFaultyDesign } from '../../support/designs/challenge-runs.ts';
import { getCurrentDesign, startWithDesign, startWithRecipe } from '../../support/designs/challenges.ts';
import type { Recipe } from '../../support/designs/design-recipe.ts';

const office = getBuiltInLevel('55-design-small-office');
const virtualServers = getBuiltInLevel('56-design-virtual-servers');
const webmail = getBuiltInLevel('57-design-webmail');
const twoSites = getBuiltInLevel('58-design-two-sites');
const inherited = getBuiltInLevel('59-design-inherited-cluster');
const airline = getBuiltInLevel('60-design-for-maintenance');

function createDesignWith(level: CompiledLevel, recipe: Partial<Recipe>, ...edits: readonly Command[]) {
  const session = startWithRecipe(level, recipe);
  for (const edit of edits) expect(session.submit(edit)).toMatchObject({ ok: true });
  return getCurrentDesign(session);
}

const unplug = (port: `${string}/${string}`): Command => ({ type: 'disconnectCable', port });
const withConsoleChanges = (...consoleChanges: readonly Command[]): Command => ({
  type: 'setDesignSheet',
  sheet: { consoleChanges },
});

describe('the bill', () => {
  it("does not charge for the customer's devices and licenses", () => {
    const design = createDesignWith(inherited, { server: 'server-2u', circuits: ['ups-small'] });
    expect(getBill(inherited, design)).toEqual({ lines: [], total: 0 });
  });

  it('charges for each cable between the sites, and for mirroring', () => {
    const { lines } = getBill(twoSites, createDesignWith(twoSites, { sites: 2, isMirrored: true }));
    expect(lines).toContainEqual({ kind: 'siteLink', quantity: 3, unitPrice: 3_000 });
    expect(lines).toContainEqual({ kind: 'license', license: 'mirroring', quantity: 1, unitPrice: 6_000 });
  });
});

describe('the build', () => {
  it('rejects an empty design', () => {
    const { problems, scores } = evaluateDesign(
      office,
      getCurrentDesign(createSession({ level: office, seed: 1 })),
    );
    expect(problems.map(({ reason }) => reason)).toEqual(['design.noNodes', 'design.noArray']);
    expect(scores).toEqual({ cost: 0, downtimeMinutes: null });
  });

  const sheet = (fields: Extract<Command, { type: 'setDesignSheet' }>['sheet']): Command => ({
    type: 'setDesignSheet',
    sheet: fields,
  });
  const fiveNodes = { virtualServers: 3, passiveNodes: 2, fabric: 'fc-switch-8' } as const;
  const onNode1 = { activeNode: 'NODE1', standbyNodes: [] };

  it.each<[string, object, CompiledLevel, Partial<Recipe>, readonly Command[]]>([
    ['design.unpowered', { devices: 'NODE2' }, office, {}, [unplug('NODE2/psu1')]],
    ['design.notOnClientNetwork', { devices: 'NODE2' }, office, {}, [unplug('NODE2/nic1')]],
    ['design.noHeartbeatNetwork', { devices: 'NODE1, NODE2' }, office, {}, [unplug('NODE2/nic2')]],
    ['design.noStoragePath', { devices: 'NODE2' }, office, {}, [unplug('NODE2/hba1')]],
    ['design.noVirtualServer', {}, office, {}, [sheet({ virtualServers: [] })]],
    [
      'design.sharedActiveNode',
      { node: 'NODE1' },
      office,
      {},
      [sheet({ virtualServers: [onNode1, onNode1] })],
    ],
    ['design.unknownDevice', { name: 'DC1' }, office, {}, [sheet({ array: 'DC1' })]],
    ['design.mirrorsItself', {}, office, {}, [sheet({ mirror: 'ARRAY1' })]],
    ['design.tooManyUsers', { needed: 2 }, virtualServers, {}, []],
    ['design.noFrontEnd', {}, webmail, {}, []],
    ['design.overloaded', { watts: 2_850, ratingWatts: 2_400 }, airline, fiveNodes, []],
    [
      'design.otherArray',
      { devices: 'NODE2' },
      twoSites,
      { sites: 2, isMirrored: true },
      [sheet({ mirror: null })],
    ],
    ['mirror.noPath', {}, twoSites, { sites: 2, isMirrored: true }, [unplug('ARRAY1/a0')]],
  ])('reports %s', (reason, params, level, recipe, edits) => {
    expect(buildDesign(level, createDesignWith(level, recipe, ...edits))).toMatchObject({
      error: [{ reason, params }],
    });
  });

  it('replays console changes, and names the one that is rejected', () => {
    const rename: Command = { type: 'setGroupProperties', group: 'EVS1', description: 'Partners' };
    const built = buildDesign(office, createDesignWith(office, {}, withConsoleChanges(rename)));
    const world = built.ok ? createSession({ level: built.value, seed: DESIGN_SEED }).frame().world : null;
    expect(Object.values(world?.entities.group ?? {})).toContainEqual(
      expect.objectContaining({ name: 'EVS1', description: 'Partners' }),
    );
    const design = createDesignWith(office, {}, withConsoleChanges(rename, { ...rename, group: 'EVS9' }));
    expect(buildDesign(office, design)).toMatchObject({ error: [{ consoleChange: 1 }] });
  });

  it.each<[string, Command]>([
    ['bill', { type: 'connectCable', cableKind: 'power', from: 'FEED1/out4', to: 'NODE1/psu2' }],
    ['quorum model', { type: 'setQuorum', resource: 'Disk S:' }],
  ])('rejects a console change that would bypass the %s', (_, change) => {
    expect(buildDesign(office, createDesignWith(office, {}, withConsoleChanges(change)))).toMatchObject({
      error: [{ reason: 'design.notASetting', consoleChange: 0 }],
    });
  });
});

describe('the workbench', () => {
  it('rejects a power cord between two sites, but loads a stored design that has one', () => {
    const session = startWithRecipe(twoSites);
    const ends = { from: 'FEED2/out4', to: 'NODE1/psu2' } as const;
    const problem = { reason: 'design.powerAcrossSites', params: ends };
    expect(session.query({ type: 'connectCable', cableKind: 'power', ...ends })).toMatchObject(problem);
    const design = getCurrentDesign(session);
    const stored = startWithDesign(twoSites, {
      ...design,
      cables: [...design.cables, { kind: 'power', ...ends }],
    });
    expect(buildDesign(twoSites, getCurrentDesign(stored))).toMatchObject({ error: [problem] });
  });

  it.each<Command>([
    { type: 'removePart', part: 'NODE1/nic1/cable' },
    { type: 'installPart', part: 'NODE1/psu2/cable' },
    { type: 'orderPart', kind: 'cable' },
  ])('rejects $type', (command) => {
    expect(startWithRecipe(office).query(command)).toMatchObject({ reason: 'design.noRepairs' });
  });
});

describe('power', () => {
  const chained = getNamedFaultyDesign('chained-ups');
  const listLoads = (level: CompiledLevel, design: Design) =>
    listPowerLoads(startWithDesign(level, design).frame().world);

  function getMsUntilOutage(level: CompiledLevel, design: Design): number | undefined {
    const built = buildDesign(level, design);
    const [{ fork } = expect.fail()] = built.ok ? listTestStates(level, design, built.value) : [];
    const feed = listFailures(fork).find(({ part }) => part.kind === 'device' && part.name === 'FEED1');
    return feed && runTrial(fork, feed, hours(1)).outages[0]?.startsAfterMs;
  }

  it('predicts the runtime that the test measures, to which chained UPSs add nothing', () => {
    const [last, middle] = listLoads(office, chained);
    expect(last).toMatchObject({
      watts: 900,
      peakWatts: 1_550,
      isChained: true,
      onBattery: { watts: 1_550 },
    });
    expect(middle).toMatchObject({ watts: 900, onBattery: null });
    expect(getMsUntilOutage(office, chained)).toBe(last?.onBattery?.runtimeMs);
  });

  it('keeps the constant runtimes of a level that was stored without ratings', () => {
    const stored = JSON.parse(
      JSON.stringify(office, (key, value) => (key === 'ratingWatts' ? undefined : value)),
    );
    expect(listLoads(stored, chained)).toEqual([]);
    expect(getMsUntilOutage(stored, chained)).toBe(minutes(30));
  });
});

describe('expected downtime', () => {
  it('is the sum of each failure rate times the measured loss, up to the repair time', () => {
    const { trials, scores } = evaluateDesign(office, createDesignWith(office, { circuits: ['ups-small'] }));
    const find = (name: string) => trials.find(({ part }) => part.kind === 'device' && part.name === name);
    // Four 30-minute power outages, of which the battery covers 5.4 minutes each.
    expect(find('FEED1')).toMatchObject({ recovered: false, minutesPerYear: expect.closeTo(4 * (30 - 5.4)) });
    expect(find('NODE2')).toMatchObject({ recovered: true, minutesPerYear: 0 });
    expect(find('NODE1')?.minutesPerYear).toBeGreaterThan(1);
    expect(find('NODE1')?.minutesPerYear).toBeLessThan(5);
    expect(scores.downtimeMinutes).toBeCloseTo(
      trials.reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0),
      1,
    );
  });

  it('reports a lost domain controller as a partial outage that also delays mail', () => {
    const design = createDesignWith(office, { lanSwitches: 2 });
    const { trials } = evaluateDesign(office, design);
    const [outage] = trials.find(({ part }) => part.kind === 'device' && part.name === 'DC1')?.outages ?? [];
    expect(outage?.recovered).toBe(false);
    expect(outage?.users).toBeLessThan(office.setup.mailUsers);
    expect(outage?.weightedUsers).toBeGreaterThan(outage?.users ?? 0);
  });

  it('treats a resource that restarts endlessly as down until the repair', () => {
    const change: Command = {
      type: 'setResourceProperties',
      resource: 'Disk S:',
      restartThreshold: 1_000_000,
    };
    const design = createDesignWith(office, {}, withConsoleChanges(change));
    const built = buildDesign(office, design);
    const [normal] = built.ok ? listTestStates(office, design, built.value) : [];
    const disk =
      normal && listFailures(normal.fork).find(({ part }) => part.kind === 'disk' && part.letter === 'S');
    const trial = disk && runTrial(normal.fork, disk, hours(72));
    expect(trial?.recovered).toBe(false);
    expect((trial?.lostUserMinutes ?? 0) / 600).toBeCloseTo(72 * 60, 0);
  });

  it('weights each maintenance state by its share of the year', () => {
    const maintenance = [{ id: 'patching', hoursPerYear: 876 }];
    const challenge = { ...getChallengeRules(office), maintenance };
    const level = { ...office, setup: { ...office.setup, challenge } };
    const design = createDesignWith(level, {});
    const built = buildDesign(level, design);
    expect(built.ok && listTestStates(level, design, built.value).map(({ share }) => share)).toEqual([
      0.9, 0.1,
    ]);
    const survivor = evaluateDesign(level, design).trials.find(
      (trial) => trial.maintenance !== null && trial.part.kind === 'device' && trial.part.name === 'NODE2',
    );
    expect(survivor?.minutesPerYear).toBeCloseTo(0.1 * 240);
    expect(evaluateDesign(level, createDesignWith(level, { passiveNodes: 0 })).problems).toEqual([
      { reason: 'design.maintenanceOutage', params: { device: 'NODE1' } },
    ]);
  });
});

describe('the report', () => {
  const { budget, targetMinutes } = getChallengeRules(office);

  it.each([
    [budget, targetMinutes, 'gold'],
    [budget + 1, targetMinutes, 'silver'],
    [budget, targetMinutes * 1.5, 'silver'],
    [budget * 1.25, targetMinutes * 3, 'bronze'],
    [budget * 1.25 + 1, 0, 'none'],
    [0, null, 'none'],
  ])('awards a cost of %d and a downtime of %d the medal %s', (cost, downtimeMinutes, medal) => {
    expect(awardDesignMedal(getChallengeRules(office), { cost, downtimeMinutes })).toBe(medal);
  });

  it('ranks attempts by medal before downtime, and keeps the marked one until its scores are known', () => {
    const gold = { number: 1, scores: { cost: budget, downtimeMinutes: targetMinutes } };
    const lavish = { number: 2, scores: { cost: budget * 1.2, downtimeMinutes: 1 } };
    const unbuilt = { number: 3, scores: { cost: 0, downtimeMinutes: null } };
    const rules = getChallengeRules(office);
    expect(findBestAttempt(rules, [gold, lavish, unbuilt], 2)).toBe(1);
    expect(findBestAttempt(rules, [{ number: 1, scores: undefined }, lavish], 1)).toBe(1);
    expect(findBestAttempt(rules, [unbuilt], null)).toBeNull();
  });

  it('counts a design without a medal as a failed run that meets no objective', () => {
    const session = createSession({ level: office, seed: 1 });
    session.submit({ type: 'submitDesign' });
    expect(getOutcome(session)).toBe('lost');
    expect(session.report()).toMatchObject({ medal: 'none', objectives: [{ metAtMs: null }] });
  });

  it('grades an unfinished run by its best tested design', () => {
    const [solution] = listReferenceDesigns(office);
    const session = startWithDesign(office, solution?.design ?? getCurrentDesign(startWithRecipe(office)));
    const untested = getStage(session.frame().world);
    expect(reportAsItStands(session)).toMatchObject({ outcome: 'running', medal: 'none' });
    session.submit({ type: 'testDesign' });
    session.submit({ type: 'markBestAttempt', attempt: 1 });
    session.submit({ type: 'returnPart', device: 'ARRAY1' });
    session.submit({ type: 'testDesign' });
    expect(getStage(session.frame().world)).not.toBe(untested);
    expect(reportAsItStands(session)).toMatchObject({ outcome: 'won', medal: 'gold', floorUserMs: null });
  });
});

it('denies gold to a design whose console changes introduce a weakness', () => {
  const design = listReferenceDesigns(office)[0]?.design ?? expect.fail();
  const storageGroup = 'First Storage Group';
  const change = {
    type: 'setStorageGroupProperties',
    node: 'NODE1',
    server: 'EVS1',
    storageGroup,
    circularLogging: true,
  };
  const { scores } = evaluateDesign(office, {
    ...design,
    sheet: { ...design.sheet, consoleChanges: [change] },
  });
  expect(scores.weaknesses).toEqual([{ weakness: 'circularLogging', subject: `EVS1\\${storageGroup}` }]);
  const rules = getChallengeRules(office);
  const medals = [scores, { ...scores, weaknesses: [] }].map((one) => awardDesignMedal(rules, one));
  expect(medals).toEqual(['silver', 'gold']);
});
