import { bareWorld, beginRun, networkNamed, type World, type WorldSetup } from '#domain';
import { err, ms, ok, type Result } from '#kernel';
import { bareStage, type Stage } from '#session';
import { buildEvs } from './build-evs.ts';
import { buildNlb } from './build-nlb.ts';
import { expandGroup, inOrder, named } from './given-words.ts';
import { Impossible, LabBuilder } from './lab-builder.ts';
import { type LabPlan, labBeginsMs, labSetup, storageLan } from './lab-setup.ts';
import { hostsOf } from './nlb-words.ts';
import { behaviourCommand, groupCommand, said } from './properties.ts';
import type {
  Given,
  GivenEvs,
  GivenGroup,
  GivenResource,
  GivenVirtualServer,
  ScenarioCase,
  Step,
} from './scenario-schema.ts';
import { commandsOf } from './step-commands.ts';
import { sizesOf } from './store-sizes.ts';

/** A simulated environment in a scenario's initial state, at time 0. */
export interface Lab {
  readonly stage: Stage;
  readonly plan: LabPlan;
  /** The hardware setup, before any commands were run. */
  readonly setup: WorldSetup;
}

/**
 * Builds a scenario's `given` state using only commands, so that it is always a state a trainee could reach.
 */
export function buildGiven(scenario: Pick<ScenarioCase, 'given' | 'steps'>): Result<Lab, string> {
  const { given } = scenario;
  const plan = planOf(scenario);
  const groups = (given.groups ?? []).flatMap(expandGroup);
  try {
    const builder = new LabBuilder(bareStage(bareCluster(plan, given.seed ?? 1)), plan);
    if (plan.members > 0) setNetworks(builder, given);
    for (const group of groups) buildGroup(builder, group);
    for (const evs of given.evs ?? []) {
      buildEvs(builder, evs);
      builder.awaitOnline(evs.name);
    }
    setStates(builder, given, groups);
    if (given.nlb !== undefined) buildNlb(builder, given.nlb);
    for (const step of given.longAgo ?? [])
      for (const command of commandsOf(step, builder.world, plan)) builder.insist(command);
    if (builder.world.now > 0) throw new Impossible('building the initial cluster took too long');
    builder.stage.advanceTo(ms(0));
    const setup = labSetup(plan);
    return ok({ stage: bareStage(beginRun(builder.world, setup)), plan, setup });
  } catch (problem) {
    if (problem instanceof Impossible) return err(problem.message);
    throw problem;
  }
}

/** Base clusters from earlier scenarios. Worlds are immutable, so they are safe to reuse. */
const kept = new Map<string, World>();
const keptAtMost = 24;

/** Builds the plan's cluster without any scenario-specific groups or resources. */
function bareCluster(plan: LabPlan, seed: number): World {
  const key = JSON.stringify([plan, seed]);
  const known = kept.get(key);
  if (known !== undefined) return known;
  const builder = new LabBuilder(bareStage(bareWorld(labSetup(plan), seed, ms(labBeginsMs))), plan);
  builder.prepareWindows();
  builder.buildCluster();
  if (plan.exchange) builder.installExchange();
  const [oldest] = kept.keys();
  if (kept.size >= keptAtMost && oldest !== undefined) kept.delete(oldest);
  kept.set(key, builder.world);
  return builder.world;
}

/**
 * Determines the hardware and software needed for the initial state and for everything that the steps create.
 */
function planOf({ given, steps }: Pick<ScenarioCase, 'given' | 'steps'>): LabPlan {
  const made = steps.map(({ create }) => create);
  const evs: readonly GivenEvs[] = [...(given.evs ?? []), ...made.map((part) => named(part?.evs))].filter(
    (part) => part !== undefined,
  );
  const resources = [
    ...[...(given.groups ?? []), ...made.map((part) => named<GivenGroup>(part?.group))]
      .filter((group) => group !== undefined)
      .flatMap(expandGroup)
      .flatMap((group) => group.resources ?? []),
    ...made.map((part) => named(part?.resource)).filter((part) => part !== undefined),
    ...made
      .map((part) => named<GivenResource>(named<GivenVirtualServer>(part?.virtualServer)?.application))
      .filter((part) => part !== undefined),
  ];
  const quorum = typeof given.quorum === 'string' ? { kind: given.quorum } : given.quorum;
  const kind = quorum?.kind ?? 'disk';
  const ownDisks = resources.filter(isDisk).length + evs.length;
  const forDtc = evs.length > 0 && kind !== 'disk' ? 1 : 0;
  return {
    nodes: computersOf({ given, steps }),
    members: given.nodes.length,
    networks: Object.keys(given.networks ?? { public: {}, private: {} }),
    quorum: kind,
    witness: typeof given.quorum === 'object' && given.quorum.witness === true,
    disks: given.nodes.length === 0 ? 0 : ownDisks + forDtc + 1,
    exchange: evs.length > 0,
    version: given.profile === 'exchange2000' ? '2000' : null,
    recipientPolicies: given.recipientPolicies ?? [],
    prepared: given.prepared ?? 'all',
    editions: given.editions ?? {},
    components: componentsOf(given),
    ...storesPlan({ given, steps }, evs, forDtc + 1),
    startsAt: given.startsAt ?? '09:00',
    clients: given.clients ?? null,
    storage: given.storage ?? 'fabric',
    hardware: hardwareOf(given),
    nlbHosts: nlbComputersOf({ given, steps }),
    spareDisks: given.spareDisks ?? [],
    outsideDomain: (given.computers ?? []).flatMap((each) =>
      typeof each === 'object' && each.domain === false ? [each.name] : [],
    ),
    shelf: steps.some((step) => partsOf(step) || (step.refused !== undefined && partsOf(step.refused.step))),
  };
}

/**
 * Plans each EVS's mailboxes and disk. Disks are assigned first to the cluster, then to groups, then to EVSs.
 */
function storesPlan(
  { given, steps }: Pick<ScenarioCase, 'given' | 'steps'>,
  evs: readonly GivenEvs[],
  clusterDisks: number,
): Pick<LabPlan, 'mailboxes' | 'disksMb'> {
  const all: readonly Step[] = [...(given.longAgo ?? []), ...steps];
  const isMaintained = all.some((step) => (step.colleague?.step ?? step).install !== undefined);
  const sizes = evs.map((one) => sizesOf(one, isMaintained));
  const ofGroups = (given.groups ?? []).flatMap(expandGroup).flatMap(({ resources = [] }) => resources);
  const first = clusterDisks + ofGroups.filter(isDisk).length + 1;
  return {
    mailboxes: Object.fromEntries(
      evs.map(({ name, users = 500, storageGroups = 1 }, index) => [
        name,
        { users, storageGroups, ...said({ storeMb: sizes[index]?.storeMb }) },
      ]),
    ),
    disksMb: Object.fromEntries(
      sizes.flatMap((size, index) => (size === null ? [] : [[first + index, size.diskMb]])),
    ),
  };
}

/** Lists all computer names: those in `given`, followed by those that steps add. */
export function computersOf({ given, steps }: Pick<ScenarioCase, 'given' | 'steps'>): readonly string[] {
  const added = steps.map((step) => step.add ?? step.refused?.step.add ?? step.expect?.analysis?.node);
  const known = [...given.nodes, ...(given.computers ?? [])];
  const all = [...known.map((node) => (typeof node === 'string' ? node : node.name)), ...added];
  return [...new Set([...all, ...balancedOf({ given, steps })])].filter((name) => name !== undefined);
}

/** Lists the computers that are NLB hosts initially or become NLB hosts in a step. */
function balancedOf({ given, steps }: Pick<ScenarioCase, 'given' | 'steps'>): readonly string[] {
  const added = steps.flatMap((step) => step.nlb ?? step.refused?.step.nlb ?? []);
  return [
    ...(given.nlb === undefined ? [] : hostsOf(given.nlb).map(({ name }) => name)),
    ...added.flatMap((step) => (step.do === 'addHost' ? [step.host] : [])),
  ];
}

/** Lists the NLB hosts that have no other role in the scenario. */
function nlbComputersOf(scenario: Pick<ScenarioCase, 'given' | 'steps'>): readonly string[] {
  const { nodes, computers = [] } = scenario.given;
  const clustered = [...nodes, ...computers].map((node) => (typeof node === 'string' ? node : node.name));
  const added = scenario.steps.map(({ add }) => add);
  return balancedOf(scenario).filter((name) => !clustered.includes(name) && !added.includes(name));
}

/** Whether a step uses the parts shelf. */
function partsOf({ place, fit, takeOut }: Pick<Step, 'place' | 'fit' | 'takeOut'>): boolean {
  return place !== undefined || fit !== undefined || takeOut !== undefined;
}

/** Returns the hardware overrides, by node name. */
function hardwareOf({ nodes }: Given): LabPlan['hardware'] {
  const told = nodes.flatMap((node) =>
    typeof node === 'string' || node.hardware === undefined ? [] : [[node.name, node.hardware] as const],
  );
  return Object.fromEntries(told);
}

/** Returns the Windows component overrides, by node name. */
function componentsOf({ nodes }: Given): LabPlan['components'] {
  const told = nodes.flatMap((node) =>
    typeof node === 'string' || node.components === undefined ? [] : [[node.name, node.components] as const],
  );
  return Object.fromEntries(told);
}

/** Whether the resource is a Physical Disk without an explicit disk, and therefore needs a new one. */
function isDisk({ type, disk }: GivenResource): boolean {
  return type === 'Physical Disk' && disk === undefined;
}

/**
 * Sets network roles and internal communication priority. By default, the private network is first (W-38).
 */
function setNetworks(builder: LabBuilder, { networks = {} }: Given): void {
  const all = builder.plan.networks;
  for (const network of all) {
    const role = networks[network]?.role ?? (network === 'private' ? 'internal' : 'all');
    if (networkNamed(builder.world, network)?.role !== role)
      builder.insist({ type: 'setNetworkProperties', network, role });
  }
  const rank = (network: string): number => networks[network]?.priority ?? (network === 'private' ? 1 : 2);
  const others = builder.plan.storage === 'iscsi' ? [storageLan] : [];
  const order = [...all.toSorted((a, b) => rank(a) - rank(b)), ...others];
  builder.insist({ type: 'setNetworkPriority', networks: order });
}

function buildGroup(builder: LabBuilder, group: GivenGroup): void {
  const { name, preferredOwners = [] } = group;
  builder.insist({ type: 'createGroup', group: name, description: '', preferredOwners });
  for (const resource of inOrder(group.resources ?? [])) builder.addResource(name, resource);
  builder.insistIf(groupCommand(name, group));
}

/** Sets node states and group owners, and brings the groups online. */
function setStates(builder: LabBuilder, given: Given, groups: readonly GivenGroup[]): void {
  const states = given.nodes.map((node) => (typeof node === 'string' ? { name: node } : node));
  for (const { name, state } of states) {
    if (state === 'off') builder.insist({ type: 'shutDownComputer', node: name });
    else if (state === 'serviceStopped') builder.insist({ type: 'stopClusterService', node: name });
    else continue;
    builder.await(`node ${name} is Down`, () => builder.stateOf(name) === 'Down');
  }
  if (typeof given.quorum === 'object') builder.moveTo('Cluster Group', given.quorum.owner);
  const [first] = builder.plan.nodes;
  for (const { name, owner } of groups) builder.moveTo(name, owner ?? first);
  for (const { name, owner } of given.evs ?? []) {
    builder.moveTo(name, owner);
    builder.awaitOnline(name);
  }
  for (const { name, resources = [] } of groups) {
    if (resources.length === 0) continue;
    builder.insist({ type: 'onlineGroup', group: name });
    builder.awaitOnline(name);
  }
  for (const { name, state } of states)
    if (state === 'paused') builder.insist({ type: 'pauseNode', node: name });
  // Apply scripted behavior last, so that even a resource that is scripted to fail starts the scenario
  // online.
  for (const resource of groups.flatMap(({ resources = [] }) => resources))
    builder.insistIf(behaviourCommand(resource.name, resource));
}
