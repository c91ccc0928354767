import {
  type Command,
  createBaseWorld,
  type Design,
  type PortId,
  type World,
  type WorldSetup,
} from '#domain';
import { countScoredUsers, MAX_STORAGE_GROUPS } from '#domain/selectors';
import { err, ms, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getDefaultServiceName } from '#levels';
import { listClusterCommands } from '../cluster-plan/cluster-commands.ts';
import { type ClusterPlan, createDomainSetup } from '../cluster-plan/cluster-plan.ts';
import { createFreePlayLevel, freePlayGoal } from '../cluster-plan/free-play-level.ts';
import { listDiskSizesMb } from '../cluster-plan/shared-disks.ts';
import { getInitialWorld, runSetupSteps } from '../initial-world.ts';
import { worldToScriptTarget } from '../play-script.ts';
import { type BuildOrder, describeDesign, getBuildOrder } from './build-order.ts';
import { checkSheet, findPrimaryArray } from './check-sheet.ts';
import { parseConsoleChanges } from './console-changes.ts';
import { type DesignParts, getChallengeRules, listDesignParts } from './design-parts.ts';
import { type DesignProblem, problemIf } from './design-problem.ts';
import { checkCabling, checkLoads, checkPower, planCluster } from './survey-cabling.ts';

/** Every design is built and tested with this seed, so that it always gets the same scores. */
export const DESIGN_SEED = 1;

type BuildResult = Result<CompiledLevel, readonly DesignProblem[]>;

/** The ways in which a build differs from the one that a challenge tests. */
export interface BuildPurpose {
  adaptSetup(setup: WorldSetup): WorldSetup;
  adaptPlan(plan: ClusterPlan, setup: WorldSetup): ClusterPlan;
  /** The number of days that the setup steps have. */
  readonly setupDays: number;
}

const forTesting: BuildPurpose = { adaptSetup: (setup) => setup, adaptPlan: (plan) => plan, setupDays: 1 };

/** Divides the users evenly among the virtual servers. Those that are built first get any remainder. */
function listMailboxes(setup: WorldSetup, { rows }: BuildOrder): NonNullable<WorldSetup['mailboxes']> {
  const { usersPerStorageGroup } = getChallengeRules({ setup });
  const layouts = rows.map((index, position) => {
    const users = Math.floor((setup.mailUsers + rows.length - 1 - position) / rows.length);
    const storageGroups = Math.min(MAX_STORAGE_GROUPS, Math.max(1, Math.ceil(users / usersPerStorageGroup)));
    return [getDefaultServiceName(index), { users, storageGroups }] as const;
  });
  return Object.fromEntries(layouts);
}

const hasCards = ({ cards }: Design, name: string): boolean => cards.some(({ device }) => device === name);

const isOnServerWithCards = (design: Design, { from, to }: Design['cables'][number]): boolean =>
  [from, to].some((port) => hasCards(design, port.slice(0, port.indexOf('/'))));

/** Racks and cables the hardware. A server that needs cards stays off and uncabled until they are installed. */
function createSetup(brief: WorldSetup, design: Design, parts: DesignParts, order: BuildOrder): WorldSetup {
  const { challenge: _challenge, ...base } = brief;
  const array = findPrimaryArray(design, parts) ?? '';
  return {
    ...base,
    ...createDomainSetup(describeDesign(design, parts), [...parts.nodes, ...parts.frontEnds]),
    devices: parts.all.map((device) => ({ ...device, switchedOn: !hasCards(design, device.name) })),
    cables: design.cables
      .filter((cable) => !isOnServerWithCards(design, cable))
      .map(({ kind, from, to }) => ({ cableKind: kind, from, to })),
    disks: listDiskSizesMb(design.sheet.virtualServers.length).map((sizeMb, index) => ({
      array,
      number: index + 1,
      sizeMb,
    })),
    mailUsers: 0,
    mailboxes: listMailboxes(brief, order),
    ...(parts.frontEnds.length === 0 ? {} : { frontEnds: parts.frontEnds }),
    ...freePlayGoal,
  };
}

function listAssemblyCommands(design: Design): readonly Command[] {
  return [
    ...design.cards.map((card): Command => ({ type: 'fitCard', ...card })),
    ...design.cables
      .filter((cable) => isOnServerWithCards(design, cable))
      .map(
        ({ kind, from, to }): Command => ({
          type: 'connectCable',
          cableKind: kind,
          from: from as PortId,
          to: to as PortId,
        }),
      ),
  ];
}

function listStartCommands(design: Design, parts: DesignParts): readonly Command[] {
  const { mirror } = design.sheet;
  const servers = [...new Set(design.cards.map(({ device }) => device))];
  const array = findPrimaryArray(design, parts) ?? '';
  return [
    ...servers.map((device): Command => ({ type: 'pressPowerButton', device })),
    ...(mirror === null ? [] : [{ type: 'mirrorArray', array, mirror } satisfies Command]),
  ];
}

/** Assembles and starts the hardware in a scratch world, which shows where each cable leads. */
function assemble(
  setup: WorldSetup,
  design: Design,
  parts: DesignParts,
): Result<World, readonly DesignProblem[]> {
  const target = worldToScriptTarget(createBaseWorld(setup, DESIGN_SEED, ms(0)));
  const submitAll = (commands: readonly Command[]): readonly DesignProblem[] =>
    commands.flatMap((command) => {
      const result = target.submit(command);
      return result.ok ? [] : { reason: result.reason, params: result.params, command };
    });
  const stages = [
    () => submitAll(listAssemblyCommands(design)),
    () => checkPower(target.world(), design),
    () => submitAll(listStartCommands(design, parts)),
    () => checkLoads(target.world()),
    () => checkCabling(target.world(), design, parts),
  ];
  for (const stage of stages) {
    const problems = stage();
    if (problems.length > 0) return err(problems);
  }
  return ok(target.world());
}

/** Runs the setup steps, and checks that every user is served afterward. */
function checkBuild(built: CompiledLevel, users: number, consoleChanges: number): readonly DesignProblem[] {
  const steps = built.past?.steps.length ?? 0;
  const { run } = runSetupSteps(built, DESIGN_SEED);
  const [rejected] = run.refused;
  if (rejected !== undefined) {
    const { step, command, verdict } = rejected;
    const index = step - 1 - (steps - consoleChanges);
    const change = index < 0 ? {} : { consoleChange: index };
    return [{ reason: verdict.reason, params: verdict.params, command, ...change }];
  }
  const world = run.given === steps ? getInitialWorld(built, DESIGN_SEED) : null;
  const isServing =
    world !== null && countScoredUsers(world) === users && Object.keys(world.ledger.open).length === 0;
  return problemIf(!isServing, 'design.notServing');
}

/**
 * Turns a design into a level without objectives, whose setup steps build the cluster with ordinary commands.
 * Start it with `DESIGN_SEED`.
 */
export function buildDesign(
  challenge: CompiledLevel,
  design: Design,
  purpose: BuildPurpose = forTesting,
): BuildResult {
  const parts = listDesignParts(challenge.setup, design);
  const sheetProblems = checkSheet(challenge.setup, design, parts);
  if (sheetProblems.length > 0) return err(sheetProblems);
  const changes = parseConsoleChanges(design.sheet);
  if (!changes.ok) return err([changes.error]);
  const order = getBuildOrder(design, parts);
  const setup = purpose.adaptSetup(createSetup(challenge.setup, design, parts, order));
  const assembled = assemble(setup, design, parts);
  if (!assembled.ok) return assembled;
  const built = createFreePlayLevel(
    setup,
    [
      ...listAssemblyCommands(design),
      ...listStartCommands(design, parts),
      ...listClusterCommands(purpose.adaptPlan(planCluster(assembled.value, design, parts, order), setup)),
      ...changes.value,
    ],
    purpose.setupDays,
  );
  const problems = checkBuild(built, challenge.setup.mailUsers, changes.value.length);
  return problems.length === 0 ? ok(built) : err(problems);
}
