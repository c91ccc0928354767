import { beforeAll, describe, it } from 'vitest';
import { listInjectableFaults, type World } from '#domain';
import { rows } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import type { Session } from '#session';
import { type SandboxTemplateId, sandboxTemplateIds } from '../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { createSeededRandomInt } from '../support/seeded-random.ts';
import { expectTruthfulClusterView } from './cluster-view-checks.ts';

const RANDOM_RUNS = Number(process.env['CLUSTER_VIEW_RUNS'] ?? 1);
const RANDOM_STEPS = 10;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

/** Injects faults, moves groups and presses power buttons, often while the cluster is still recovering. */
function playRandomly(template: SandboxTemplateId, seed: number): Session {
  const session = createTemplateSession(template);
  const random = createSeededRandomInt(seed);
  const pick = <T>(items: readonly T[]): T | undefined => items[random(Math.max(1, items.length))];
  for (let step = 0; step < RANDOM_STEPS; step += 1) {
    const world: World = session.frame().world;
    const faults = listInjectableFaults(world);
    const kind = pick([...new Set(faults.map(({ fault }) => fault))]);
    const [fault, group, node] = [
      pick(faults.filter((one) => one.fault === kind)),
      pick(rows(world, 'group')),
      pick(rows(world, 'node')),
    ];
    const choice = random(5);
    if (choice === 0 && group !== undefined && node !== undefined)
      session.submit({ type: 'moveGroup', group: group.name, to: node.name });
    else if (choice === 1 && node !== undefined)
      session.submit({ type: 'pressPowerButton', device: node.name });
    else if (fault !== undefined) session.submit({ type: 'injectFault', ...fault }, 'instructor');
    session.advanceTo(ms(world.now + (pick([1000, 5000, 12_000, 40_000, 240_000]) ?? 0)));
  }
  return session;
}

describe('the cluster view agrees with the machines and reveals nothing that is hidden', () => {
  it.each(sandboxTemplateIds)('in random runs of the %s template', (template) => {
    for (let seed = 1; seed <= RANDOM_RUNS; seed++)
      expectTruthfulClusterView(playRandomly(template, seed * 100 + sandboxTemplateIds.indexOf(template)));
  });
});
