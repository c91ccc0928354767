import { beforeAll, describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot, getLevelDisclosure, type Selection } from '#cluster-view';
import { initI18n, loadTranslations } from '#i18n';
import { createSession, instantiateLevel, runScript, type Session } from '#session';
import { describeGroup, describeResource } from '../../../src/app/play/cluster-view/cards.ts';
import { layoutWall } from '../../../src/app/play/cluster-view/layout-wall.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { expectReadableLayout } from '../../properties/cluster-view-checks.ts';
import { clusterStories, playStory, type StoryName } from '../../support/cluster-stories.ts';
import { createNlbFarmSession } from '../../support/nlb-farm.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

function draw(
  session: Session,
  size = { width: 586, height: 639 },
  disclosure = fullDisclosure,
  selection: Selection | null = null,
) {
  const { world } = session.frame();
  const snapshot = getClusterSnapshot(world, disclosure);
  const input = { snapshot, selection, size, textScale: 1, now: world.now, formatTime: String };
  const { drawing, hotspots } = layoutWall(input);
  const figure = (key: string) => drawing.figures.find((one) => one.key === key);
  return { snapshot, drawing, hotspots, figure };
}

describe('two pairs of nodes with an array each', () => {
  const level = getBuiltInLevel('16-pairs');

  it('connects each node only to the bus of its own array', () => {
    const { figure } = draw(createSession({ level, seed: 1 }));
    const wires = figure('storagePaths')?.wires ?? [];
    const nodesOnBus = (array: string) => {
      const panel = figure(`storage:dev:${array}`)?.bounds ?? { y: 0, height: 0 };
      const isInPanel = (y = 0) => y > panel.y && y < panel.y + panel.height;
      const busY = wires.find(({ points }) => isInPanel(points.at(-1)?.y))?.points[0]?.y;
      const taps = wires.flatMap(({ points }) =>
        points.length === 2 && points[1]?.y === busY ? points : [],
      );
      return ['NODE1', 'NODE2', 'NODE3', 'NODE4'].filter((node) => {
        const { x = 0, width = 0 } = figure(`node:node:${node}`)?.bounds ?? {};
        return taps.some((tap) => tap.x > x && tap.x < x + width);
      });
    };
    expect([nodesOnBus('ARRAY1'), nodesOnBus('ARRAY2')]).toEqual([
      ['NODE1', 'NODE2'],
      ['NODE3', 'NODE4'],
    ]);
  });

  it('shows neither the arrays nor the paths in an exam', () => {
    const run = createSession({ level, seed: 1 });
    runScript(run, instantiateLevel(level, 1).reference, level.setup.deadlineMs);
    const { drawing, hotspots, figure } = draw(run, undefined, getLevelDisclosure(level, true));
    expect(JSON.stringify([drawing, hotspots])).not.toContain('ARRAY');
    expect(new Set(figure('storagePaths')?.wires.map(({ style }) => style))).toEqual(new Set(['dashed']));
  });
});

it('heads the nodes of each site, and only in a cluster that spans several', () => {
  const { figure, hotspots } = draw(
    createSession({ level: getBuiltInLevel('13-majority-over-two-sites'), seed: 1 }),
  );
  const rightEdge = (key: string) => (figure(key)?.bounds.x ?? Number.NaN) + (figure(key)?.bounds.width ?? 0);
  expect(figure('site:node:NODE1')?.texts[0]?.text).toBe('Site 1 (rack A)');
  expect(rightEdge('site:node:NODE1')).toBe(rightEdge('node:node:NODE2'));
  expect(figure('site:node:NODE3')?.texts[0]?.text).toBe('Site 2 (rack B)');
  expect(hotspots.find(({ selection }) => selection.id === 'node:NODE3')?.description).toContain('Site 2');

  const twoRacks = draw(createSession({ level: getBuiltInLevel('16-pairs'), seed: 1 }));
  expect(twoRacks.drawing.figures.filter(({ key }) => key.startsWith('site:'))).toEqual([]);
});

it('folds a four-node cluster to fit, and shows a selected tree in place of the disks', () => {
  const { world } = createSession({ level: getBuiltInLevel('15-in-a-ring'), seed: 1 }).frame();
  const snapshot = getClusterSnapshot(world, fullDisclosure);
  const group = snapshot.model.groups.find(({ isExchange }) => isExchange) ?? expect.fail('There is no EVS');
  for (const width of [412, 570]) {
    const size = { width, height: 531 };
    const listKinds = (selection: Selection | null) => {
      const input = { snapshot, selection, size, canFold: true, textScale: 1, now: 0, formatTime: String };
      const { drawing, hotspots } = layoutWall(input);
      expect(drawing.height * drawing.scale).toBeLessThanOrEqual(size.height);
      return [...new Set(hotspots.map((hotspot) => hotspot.selection.kind))];
    };
    expect(listKinds(null)).toEqual(['network', 'node', 'group', 'quorum', 'disk']);
    expect(listKinds({ kind: 'group', id: group.id })).toEqual(['network', 'node', 'group', 'resource']);
  }
});

it('summarizes empty groups in one line until one is selected', () => {
  const level = getBuiltInLevel('00-first-five-minutes');
  const session = createSession({ level, seed: 1 });
  session.submit({ type: 'createGroup', group: 'Spare', description: '', preferredOwners: [] });
  const groupTitles = ({ drawing }: ReturnType<typeof draw>) =>
    drawing.figures.flatMap(({ key, texts }) => (/^(?:group|empty):/.test(key) ? texts[0]?.text : []));
  const collapsed = draw(session);
  expect(groupTitles(collapsed)).toEqual(['Cluster Group', 'EVS1', '2 empty groups']);
  const summary = collapsed.hotspots.find(({ description }) => description.startsWith('2 empty groups'));
  expect(summary?.description).toBe('2 empty groups: Disk Group 1, Spare.');
  const expanded = draw(session, undefined, undefined, summary?.selection);
  expect(groupTitles(expanded)).toEqual(['Cluster Group', 'EVS1', 'Disk Group 1', 'Spare']);

  const withoutResources = getLevelDisclosure({ ...level, monitoring: 'alarms' }, false);
  expect(groupTitles(draw(session, undefined, withoutResources))).toEqual(groupTitles(collapsed));
});

const twoNodeStories = (Object.keys(clusterStories) as StoryName[]).filter((name) =>
  clusterStories[name].design.startsWith('active-'),
);

it.each(twoNodeStories)('keeps the quorum in view in an LMS frame throughout the story %s', (name) => {
  const height = 425;
  for (const session of playStory(name))
    for (const width of [472, 526]) {
      const { snapshot, drawing, figure } = draw(session, { width, height });
      const { y = Number.NaN, height: cardHeight = 0 } = figure('quorum')?.bounds ?? {};
      expect((y + cardHeight) * drawing.scale).toBeLessThanOrEqual(height);
      expectReadableLayout(snapshot, width, height);
    }
});

it('lists the hosts that need attention below 32 NLB hosts', () => {
  const session = createNlbFarmSession();
  session.submit({ type: 'controlNlbHost', node: 'WEB13', action: 'drainstop' });
  for (const node of ['WEB2', 'WEB27']) session.submit({ type: 'controlNlbHost', node, action: 'stop' });
  const { snapshot, figure } = draw(session);
  expect(figure('nlb')?.texts.map(({ text }) => text)).toEqual([
    'NLB cluster mail.corp.example',
    'Stopped: WEB2, WEB27',
    expect.stringMatching(/^Draining: WEB13 \(.+\)$/),
  ]);
  for (const width of [350, 586, 1100]) expectReadableLayout(snapshot, width);
});

it('counts as online exactly the resources that are green while a group stops', () => {
  const session = createTemplateSession('active-passive');
  session.submit({ type: 'injectFault', fault: 'disk', target: { kind: 'disk', letter: 'S' } }, 'instructor');
  const counts = Array.from({ length: 40 }, () => {
    session.advanceTo(session.nextEventAt() ?? session.frame().world.now);
    const { model } = draw(session).snapshot;
    const group = model.groups.find(({ isExchange }) => isExchange) ?? expect.fail('There is no EVS');
    const green = group.resources.filter((one) => describeResource(group, one, false).tone === 'good');
    return { stated: describeGroup(model, group).detail, green: `${green.length} of 10 online` };
  }).filter(({ stated }) => stated !== '');
  expect(counts.length).toBeGreaterThan(0);
  expect(counts.filter(({ stated, green }) => stated !== green)).toEqual([]);
});
