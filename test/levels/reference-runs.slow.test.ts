import { beforeAll, describe, expect, it } from 'vitest';
import type { World } from '#domain';
import { listDomainControllers, rows } from '#domain/selectors';
import {
  createSession,
  findMistakes,
  getInitialWorld,
  getLevelActivity,
  runScript,
  type Session,
} from '#session';
import { getAddressPlan } from '../../src/app/classroom/instructor/handout/address-plan.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { expectTruthfulClusterView } from '../properties/cluster-view-checks.ts';
import { expectTruthfulFailureTest } from '../properties/failure-test-checks.ts';
import { expectTruthfulInspector } from '../unit/inspector/disclosure-checks.ts';
import { loadEnglish } from '../unit/inspector/support.ts';
import { getBuiltInLevel } from './support.ts';

const SEED = 1;

const listAddresses = (world: World) =>
  [
    // In a design challenge, the trainee decides whether to add a domain controller.
    ...listDomainControllers(world)
      .slice(0, world.goal.challenge === undefined ? undefined : 1)
      .map(({ address }) => address),
    world.nlb?.address,
    ...rows(world, 'nic').map(({ address }) => address),
    ...rows(world, 'resource').map(({ parameters }) => parameters.address),
  ].filter(Boolean);

beforeAll(loadEnglish);

// Each solution is played once. Add a check that needs a finished run here, and do not change the run.
describe.each(listBuiltInLevelIds())('the reference solution of %s', (id) => {
  const level = getBuiltInLevel(id);
  let run: Session;
  beforeAll(() => {
    run = createSession({ level, seed: SEED });
    runScript(run, run.level.reference, level.setup.deadlineMs + 1);
  });

  it('agrees with the address plan in the handout', () => {
    const planned = getAddressPlan(level).flatMap(({ kind, address }) => (kind === 'network' ? [] : address));
    const solved = listAddresses(run.frame().world);
    const used = [...solved, ...listAddresses(getInitialWorld(level, SEED))];
    expect(solved.filter((address) => !planned.includes(address ?? ''))).toEqual([]);
    expect(planned.filter((address) => !used.includes(address))).toEqual([]);
  });

  it('has a cluster view that agrees with the machines and reveals nothing that is hidden', () => {
    expectTruthfulClusterView(run);
  });

  it('has an inspector that reveals only what the consoles show', () => {
    expectTruthfulInspector(run);
  });

  // A design challenge has no outages, and `failure-test.slow.test.ts` tests its designs.
  if (getLevelActivity(level).kind === 'challenge') return;

  it('contains no mistakes', () => {
    expect(findMistakes(run)).toEqual([]);
  });

  it('ends in a cluster whose failure test equals manually injected faults', () => {
    const { world } = run.frame();
    expect(world.goal.outcome).toBe('won');
    expectTruthfulFailureTest(world, Number.parseInt(id, 10));
  });
});
