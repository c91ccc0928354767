import { beforeAll, describe, expect, it } from 'vitest';
import { listInvariantViolations, type World } from '#domain';
import {
  countScoredUsers,
  hasMailServiceStarted,
  listCauseComponents,
  listDomainControllers,
  listIncidentComponents,
  rows,
} from '#domain/selectors';
import {
  createSession,
  findMistakes,
  getInitialWorld,
  getLevelActivity,
  runScript,
  type ScriptResult,
  type Session,
} from '#session';
import { getAddressPlan } from '../../src/app/classroom/instructor/handout/address-plan.ts';
import { countLevelUsers } from '../../src/app/play/briefing/level-users.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { expectTruthfulClusterView } from '../properties/cluster-view-checks.ts';
import { expectTruthfulFailureTest } from '../properties/failure-test-checks.ts';
import { startVariant } from '../support/level-variants.ts';
import { expectTruthfulInspector } from '../unit/inspector/disclosure-checks.ts';
import { loadEnglish } from '../unit/inspector/support.ts';
import { getBuiltInLevel } from './support.ts';

/** The level validation tests use seeds 1 to 3. */
const SEED = 9;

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
  let script: ScriptResult;
  beforeAll(() => {
    run = createSession({ level, seed: SEED });
    script = runScript(run, run.level.reference, level.setup.deadlineMs + 1);
  });

  it('is accepted step by step, and violates no invariant', () => {
    expect(script.refused).toEqual([]);
    expect(listInvariantViolations(run.frame().world)).toEqual([]);
  });

  it('serves the number of users in the briefing diagram', () => {
    // In a level that starts without a virtual server, users connect after the trainee builds one.
    const world = [getInitialWorld(level, SEED), run.frame().world].find(hasMailServiceStarted);
    // A lab that ends before Exchange serves anyone shows the users for whom the cluster is being built.
    expect(countLevelUsers(level)).toBe(
      world === undefined ? level.setup.mailUsers : countScoredUsers(world),
    );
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

  it('earns gold and contains no mistakes', () => {
    expect(run.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    expect(findMistakes(run)).toEqual([]);
  });

  it('ends in a cluster whose failure test equals manually injected faults', () => {
    const { world } = run.frame();
    expect(world.goal.outcome).toBe('won');
    expectTruthfulFailureTest(world, Number.parseInt(id, 10));
  });

  const { causes } = level.setup;
  if (causes === undefined) return;

  it('has a cause for each variant, and a root cause that a report can name', () => {
    const unexplained = (level.twists ?? [])
      .flatMap(({ from }) => from)
      .filter(({ id: variant, faults }) =>
        causes.every((cause) =>
          cause.for === undefined ? faults.every(({ id }) => id !== cause.fault) : cause.for !== variant,
        ),
      );
    expect(unexplained.map((variant) => variant.id)).toEqual([]);
    const { world } = run.frame();
    const offered = listIncidentComponents(world).map(({ name }) => name);
    const roots = world.goal.incident?.causes.filter(({ role }) => role === 'root') ?? [];
    expect(roots.flatMap(listCauseComponents).filter((name) => offered.includes(name))).not.toEqual([]);
    // Some resources exist in only one variant.
    for (const { for: variant, components } of causes) {
      const others = components.filter((name) => !offered.includes(name));
      if (others.length === 0) continue;
      const own = listIncidentComponents(startVariant(id, variant ?? '').frame().world);
      expect(own.map(({ name }) => name)).toEqual(expect.arrayContaining(others));
    }
  });
});

it('the briefing diagram adds the users of a server that the level does not list by name', () => {
  expect(countLevelUsers(getBuiltInLevel('31-half-the-house'))).toBe(500);
});
