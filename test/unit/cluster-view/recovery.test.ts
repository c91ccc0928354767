import { beforeAll, describe, expect, it } from 'vitest';
import {
  findRelatedHardware,
  fullDisclosure,
  getClusterSnapshot,
  listObjectsUsingDevice,
  type Selection,
} from '#cluster-view';
import type { Command, NodeId, World } from '#domain';
import { findDeviceByName, findGroupByName, findNetworkByName } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import { createSession } from '#session';
import { describeActivity, explainPhase } from '../../../src/app/play/cluster-view/phase-text.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { expectAgreementWithMachines, expectReadableLayout } from '../../properties/cluster-view-checks.ts';
import { clusterStories, playStory, type StoryName } from '../../support/cluster-stories.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const view = (world: World) => getClusterSnapshot(world, fullDisclosure);
const worldsOf = (name: StoryName): readonly World[] =>
  Array.from(playStory(name), (session) => session.frame().world);
const worldAfter = (name: StoryName, scene: number) => worldsOf(name).at(scene) as World;
const durations = (world: World) =>
  Object.fromEntries(
    (view(world).recovery?.phases ?? []).map(({ id, startedAt, endedAt }) => [
      id,
      endedAt === null ? null : endedAt - (startedAt ?? 0),
    ]),
  );

describe('the phases of a recovery', () => {
  it.each(Object.keys(clusterStories) as StoryName[])('agree with the machines in the story %s', (name) => {
    for (const world of worldsOf(name)) expectAgreementWithMachines(world);
  });

  it('end when an empty group has moved', () => {
    const session = createSession({ level: getBuiltInLevel('74-patch-script'), seed: 380628 });
    session.submit({ type: 'moveGroup', group: 'Available Storage', to: 'NODE2' });
    expect(durations(session.frame().world)).toEqual({ stop: 0, move: 0 });
  });

  it('take 7.2 s for the heartbeats and 10 s for arbitration after a power loss (W-6, Q-18)', () => {
    expect(durations(worldAfter('power-loss', -1))).toMatchObject({
      heartbeats: 7200,
      arbitration: 10_000,
      reconnect: 0,
    });
  });

  it('include no arbitration if the quorum owner survives alone', () => {
    expect(Object.keys(durations(worldAfter('eight-nodes', -1)))).toEqual([
      'heartbeats',
      'regroup',
      'move',
      'start',
      'reconnect',
    ]);
  });

  it('list the order in which the resources started (R-20)', () => {
    const world = worldAfter('power-loss', -1);
    const text = explainPhase(world, view(world), { id: 'start', startedAt: 0, endedAt: 0 });
    expect(text).toMatch(/order: .*IP Address.*Network Name.*System Attendant.*Store, MS Search\.$/);
  });

  it('count the restarts and then fail over (R-30)', () => {
    const texts = worldsOf('restart-threshold').flatMap((world) => {
      const { activity } = view(world);
      return activity?.failure == null ? [] : [describeActivity(world, activity)];
    });
    expect(texts).toEqual([
      expect.stringContaining('restart 1 of 3'),
      expect.stringContaining('restart 3 of 3'),
      expect.stringContaining('exceeded its restart threshold of 3'),
    ]);
  });

  it('show the votes of each side, and end when the majority is lost (Q-31, Q-36)', () => {
    const votes = (world: World) =>
      view(world).model.quorum?.sides.map((side) => `${side.votes}/${side.needed}`);
    const worlds = worldsOf('majority-loss');
    expect(worlds.map(votes)).toEqual([
      ['2/2', '1/2'],
      ['2/2', '1/2'],
      ['1/2', '1/2'],
      ['1/2', '1/2'],
    ]);
    expect(view(worlds.at(-1) as World).recovery?.phases.at(-1)).toMatchObject({
      id: 'vote',
      hasFailed: true,
    });
  });

  it("keep a failed NLB host's share until the others converge (B-8)", () => {
    const shares = worldsOf('nlb-convergence').map((world) =>
      view(world)
        .model.nlb?.hosts.map(({ share }) => share?.toFixed(2))
        .join(),
    );
    expect(shares).toEqual(['0.33,0.33,0.33', '0.33,0.33,0.33', '1.00,0.00,0.00']);
  });
});

describe('a cluster that is stuck', () => {
  const store = 'Exchange Information Store Instance - (EVS1)';
  const crash: Command = {
    type: 'injectFault',
    fault: 'crash',
    target: { kind: 'resource', resource: store },
  };
  const settings = (fields: object) =>
    ({ type: 'setResourceProperties', resource: store, ...fields }) as Command;
  const off = (node: string): Command => ({
    type: 'injectFault',
    fault: 'power',
    target: { kind: 'node', node },
  });

  it.each<[string, readonly Command[]]>([
    ['noRestart', [settings({ restartAction: 'doNotRestart' }), crash]],
    ['restartThreshold', [settings({ restartAction: 'restart', restartThreshold: 0 }), crash]],
    ['noTarget', [off('NODE2'), settings({ restartThreshold: 0 }), crash]],
    [
      'failoverThreshold',
      [
        { type: 'setGroupProperties', group: 'EVS1', failoverThreshold: 0 },
        settings({ restartThreshold: 0 }),
        crash,
      ],
    ],
    ['ownerDown', [settings({ possibleOwners: ['NODE1'] }), off('NODE1')]],
    ['groupOffline', [{ type: 'offlineGroup', group: 'EVS1' }]],
    [
      'clientNetworkDown',
      [{ type: 'injectFault', fault: 'power', target: { kind: 'device', device: 'LAN-SW1' } }],
    ],
    ['clusterDown', [off('NODE2'), off('NODE1')]],
  ])('reports the reason %s', (code, commands) => {
    const session = createTemplateSession('active-passive');
    for (const command of commands) {
      expect(session.submit(command, 'script')).toMatchObject({ ok: true });
      session.advanceTo(ms(session.frame().world.now + 120_000));
    }
    expect(view(session.frame().world).activity).toMatchObject({ code, isStuck: true });
  });
});

describe('a finished recovery', () => {
  it('is not shown during a later outage', () => {
    const session = [...playStory('power-loss')].at(-1);
    session?.submit(
      { type: 'injectFault', fault: 'hang', target: { kind: 'node', node: 'NODE2' } },
      'script',
    );
    expect(view(session?.frame().world as World)).toMatchObject({
      recovery: null,
      activity: { code: 'clusterDown' },
    });
  });

  it('fails if no NLB host is left', () => {
    const session = createTemplateSession('nlb');
    for (const node of ['WEB1', 'WEB2', 'WEB3'])
      session.submit({ type: 'controlNlbHost', node, action: 'stop' });
    session.advanceTo(ms(10_000));
    const { recovery, activity } = view(session.frame().world);
    expect([recovery?.phases.at(-1)?.hasFailed, activity?.code]).toEqual([true, 'nlbNoHosts']);
  });
});

describe('the layout', () => {
  it.each([350, 600, 1100])('fits eight nodes and 32 NLB hosts in %i px', (width) => {
    const snapshot = view(worldAfter('eight-nodes', 1));
    const hosts = Array.from({ length: 32 }, (_, index) => ({
      id: `node:WEB${index}` as NodeId,
      name: `WEB${index}`,
      status: 'converged' as const,
      share: 1 / 32,
      drainsAt: null,
    }));
    const nlb = { name: 'mail', address: '10.1.0.80', phase: 'converged', hosts } as const;
    expectReadableLayout({ ...snapshot, model: { ...snapshot.model, nlb } }, width);
  });
});

describe('a selection', () => {
  const { world } = createTemplateSession('active-passive').frame();
  const { model } = view(world);
  const ends = (selection: Selection) =>
    findRelatedHardware(world, model, selection).cables.map(
      (id) => `${world.entities.cable[id]?.from} ${world.entities.cable[id]?.to}`,
    );

  it('of a network highlights only its cables', () => {
    expect(ends({ kind: 'network', id: findNetworkByName(world, 'Private')?.id ?? 'net:' })).toEqual([
      'NODE1/nic2 NODE2/nic2',
    ]);
  });

  it('of a group highlights its owner', () => {
    const { devices } = findRelatedHardware(world, model, {
      kind: 'group',
      id: findGroupByName(world, 'EVS1')?.id ?? 'grp:',
    });
    expect(devices).toEqual([findDeviceByName(world, 'NODE1')?.id]);
  });

  it('of a switch or an array highlights the networks and disks that use it', () => {
    const kinds = (name: string) =>
      listObjectsUsingDevice(world, model, findDeviceByName(world, name)?.id ?? 'dev:').map(
        ({ kind }) => kind,
      );
    expect([kinds('LAN-SW1'), kinds('ARRAY1')]).toEqual([['network'], ['disk', 'quorum']]);
  });
});
