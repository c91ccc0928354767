import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { type AnyStateMachine, createMachine } from 'xstate';
import { createTextLookup } from '../../../scripts/statecharts/lay-out-all.ts';
import { layOutStatechart } from '../../../scripts/statecharts/statechart-layout.ts';
import { createChartLabels, estimateTextWidth } from '../../../src/app/play/inspector/chart-labels.ts';
import { isWithinState, SIDEBAR_WIDTH, type StateBox } from '../../../src/app/play/inspector/statechart.ts';
import { StatechartDiagram } from '../../../src/app/play/inspector/statechart-diagram.tsx';
import { statecharts } from '../../../src/app/play/inspector/statecharts.ts';
import { getMachineSpec } from '../../../src/domain/engine/machine-specs.ts';
import { compileTransitionTable } from '../../../src/kernel/statechart-table.ts';
import { localeFolders, readLocaleFile } from '../../support/locale-files.ts';

const lookUpIn = (language: string) => createTextLookup(readLocaleFile(language, 'inspector'));
const lookups = localeFolders.map(lookUpIn);
const charts = Object.values(statecharts);

const overlap = (a: StateBox, b: StateBox) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe.each(charts)('the $machine statechart', (chart) => {
  it('has every state and transition that the engine runs', () => {
    const leaves = [...compileTransitionTable(getMachineSpec(chart.machine).machine).leaves];
    const lasting = leaves.filter(([, { always }]) => always.every(({ guard }) => guard !== null));
    // A state that is always left at once is drawn as the state that contains it.
    const pathOf = (leaf: unknown) =>
      lasting.find(([, other]) => other === leaf)?.[0] ??
      leaves.find(([, other]) => other === leaf)?.[0].replace(/\.?[^.]+$/, '');
    const run = lasting.flatMap(([from, { on }]) =>
      // Alternatives after an unguarded transition are never reached.
      [...on.values()]
        .flatMap((all) => all.slice(0, all.findIndex(({ guard }) => guard === null) + 1 || undefined))
        .map(({ to }) => [from, pathOf(to)]),
    );
    const drawn = chart.transitions.flatMap(({ from, to }) => from.map((path) => [path, to]));
    const changes = (pairs: (string | undefined)[][]) =>
      pairs
        .filter(([from, to]) => from !== to)
        .map(String)
        .sort();
    expect(changes(drawn)).toEqual(changes(run));
    for (const { boxes } of [chart.compact, chart.detailed])
      expect(boxes.filter((box) => !box.hasChildren && box.path !== '').map(({ path }) => path)).toEqual(
        lasting.map(([path]) => path),
      );
    expect(new Set(chart.detailed.arrows.flatMap(({ transitions }) => transitions)).size).toBe(
      chart.transitions.length,
    );
  });

  it('fits the sidebar without shrinking, and only nested states overlap', () => {
    expect(Math.max(chart.compact.width, chart.outline.width)).toBeLessThanOrEqual(SIDEBAR_WIDTH);
    for (const { boxes, arrows } of [chart.outline, chart.compact, chart.detailed]) {
      expect(arrows.filter(({ points }) => points.length < 2)).toEqual([]);
      for (const [index, outer] of boxes.entries())
        for (const inner of boxes.slice(index + 1))
          expect(overlap(outer, inner), `${outer.path}, ${inner.path}`).toBe(
            isWithinState(inner.path, outer.path),
          );
    }
  });

  it.each(localeFolders)('has room for the %s title of every compound state', (language) => {
    const labels = createChartLabels(chart.machine, lookUpIn(language));
    const boxes = [...chart.compact.boxes, ...chart.detailed.boxes].filter(({ hasChildren }) => hasChildren);
    expect(boxes.filter(({ path, width }) => estimateTextWidth(labels.state(path)) > width)).toEqual([]);
  });

  it.each(localeFolders)('has a label in %s for every state, event, guard and timer', (language) => {
    const lookUp = lookUpIn(language);
    const missing = new Set<string>();
    const strict = (key: string) => lookUp(key) ?? void missing.add(key);
    const labels = createChartLabels(chart.machine, strict);
    for (const { path } of chart.detailed.boxes) labels.state(path);
    for (const transition of chart.transitions) {
      labels.transition(transition);
      if (transition.isTimer) strict(`timer.${transition.event}.name`);
      expect(estimateTextWidth(labels.event(transition))).toBeLessThan(SIDEBAR_WIDTH);
    }
    expect([...missing]).toEqual([]);
  });
});

it('draws a state that is added to a machine, with labels derived from its keys', async () => {
  const { config, implementations } = getMachineSpec('resource').machine;
  const states = { ...config.states, underReview: { on: { REVIEW_DONE: 'offline' } } };
  const machine = createMachine({ ...config, states } as never, implementations as never) as AnyStateMachine;
  const chart = await layOutStatechart(machine, lookups);
  const labels = createChartLabels(chart.machine, lookUpIn('en'));
  const draw = (view: 'outline' | 'compact' | 'detailed') =>
    renderToStaticMarkup(
      <StatechartDiagram
        chart={chart}
        view={view}
        labels={labels}
        current="underReview"
        highlight={null}
        label=""
      />,
    );
  for (const view of ['outline', 'compact', 'detailed'] as const) {
    expect(draw(view)).toContain('>Under review<');
    expect(draw(view)).toMatch(/data-state="underReview"[^>]*data-current="true"/);
  }
  expect(draw('detailed')).toContain('>Review done<');
  expect(draw('compact')).toContain('data-state="onlinePending.waiting"');
  expect(draw('outline')).not.toContain('onlinePending.');
});
