import { err, ok, type Result } from '#kernel';
import {
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  type SourceLocator,
} from '#levels';
import { evsResourceShortNames } from './build-evs.ts';
import { listComputerNames, listLabDeviceNames } from './build-initial-state.ts';
import { getGivenQuorum, listCurrentClusterNames, validateGeneration } from './current-cluster.ts';
import { validateExpectation } from './expectations.ts';
import type { GivenGroup, GivenResource } from './given-schema.ts';
import { describeLab } from './lab-directory.ts';
import { validateEquipment } from './lab-equipment.ts';
import { type ScenarioStep, scenarioFileSchema, type TestScenario } from './scenario-schema.ts';
import { expandNameShorthand, expandNumberedGroups } from './shorthand.ts';
import { validateCommandStep } from './steps.ts';
import { type VirtualServerStepArgs, virtualServerResourceNames } from './subjects/application-wizard.ts';
import { type KnownObjects, Validator } from './validator.ts';

/** Checks a parsed scenario file. Returns either all of its scenarios or all errors with their locations. */
export function parseScenarios(
  value: unknown,
  locate: SourceLocator,
): Result<readonly TestScenario[], readonly LevelError[]> {
  const errors = new LevelErrorCollector(locate);
  const file = parseWithSchema(scenarioFileSchema, value, ['scenarios'], errors);
  if (file === null) return err(errors.list);
  for (const [index, scenario] of file.cases.entries()) {
    const at: LevelValuePath = ['scenarios', 'cases', index];
    if (file.cases.findIndex(({ id }) => id === scenario.id) < index)
      errors.add([...at, 'id'], 'name.duplicate', { name: scenario.id });
    validateScenario(scenario, new Validator(listKnownObjects(scenario), errors, at));
  }
  const { cases, certification = [] } = file;
  return errors.list.length > 0 ? err(errors.list) : ok(cases.map((one) => ({ ...one, certification })));
}

/** The short names of an EVS's resources (E-8 to E-17). */
const evsResources = ['IP', 'Name', 'Disk', 'Logs', 'SA', ...Object.values(evsResourceShortNames)];

/** Collects the names of the groups, resources and EVSs that exist initially or are created by a step. */
function collectNames({
  given,
  steps,
}: TestScenario): Readonly<Record<'group' | 'resource' | 'evs', readonly string[]>> {
  const created = steps.flatMap(({ create }) => (create === undefined ? [] : [create]));
  const groups = [
    ...(given.groups ?? []).flatMap(expandNumberedGroups),
    ...created
      .filter(({ resource }) => resource === undefined)
      .map(({ group }) => expandNameShorthand<GivenGroup>(group))
      .filter((group) => group !== undefined)
      .flatMap(expandNumberedGroups),
  ];
  const evs = [...(given.evs ?? []), ...created.map((part) => expandNameShorthand(part.evs))]
    .filter((part) => part !== undefined)
    .map(({ name }) => name);
  const servers = created
    .map((part) => expandNameShorthand<VirtualServerStepArgs>(part.virtualServer))
    .filter((part) => part !== undefined);
  const current = listCurrentClusterNames(given);
  return {
    evs: [...evs, ...(given.fileServers ?? []).map(({ name }) => name)],
    group: ['Cluster Group', ...[...groups, ...servers].map(({ name }) => name), ...evs, ...current.group],
    resource: [
      'Cluster IP Address',
      'Cluster Name',
      'Disk Q:',
      'Majority Node Set',
      'Local Quorum',
      'MSDTC',
      ...current.resource,
      ...groups.flatMap((group) => (group.resources ?? []).map(({ name }) => name)),
      ...created.flatMap(({ resource }) => expandNameShorthand(resource)?.name ?? []),
      ...evs.flatMap((name) => evsResources.map((short) => `${short} (${name})`)),
      ...servers.flatMap(({ name, application }) => [
        ...virtualServerResourceNames(name),
        ...(application === undefined ? [] : [expandNameShorthand<GivenResource>(application)?.name ?? '']),
      ]),
    ],
  };
}

function listKnownObjects(scenario: TestScenario): KnownObjects {
  const { networks = { public: {}, private: {} }, domainControllers } = scenario.given;
  return {
    names: { node: listComputerNames(scenario), network: Object.keys(networks), ...collectNames(scenario) },
    domainControllers: describeLab({ controllers: domainControllers }).controllers.map(({ name }) => name),
    powerSources: Object.keys(scenario.given.power ?? {}),
    hasDynamicQuorum: getGivenQuorum(scenario.given).kind === 'dynamic',
    hasDynamicNames: scenario.steps.some(({ run, connection }) => (run ?? connection) !== undefined),
  };
}

/** Checks rules that the schema cannot express: one action per step, existing names, and valid types and states. */
function validateScenario({ given, steps }: TestScenario, validator: Validator): void {
  const { nodes, nlb, computers, groups = [] } = given;
  if (nodes.length === 0 && nlb === undefined && computers === undefined)
    validator.at('given', 'nodes').report('key.missing', { key: 'nodes' });
  for (const [index, group] of groups.entries()) validateGroup(group, validator.at('given', 'groups', index));
  for (const [index, role] of (given.fileServers ?? []).entries())
    validateGroup(role, validator.at('given', 'fileServers', index));
  validateGeneration(given, validator.at('given'));
  if ((given.raid ?? given.power) !== undefined)
    validateEquipment(given, listLabDeviceNames({ given, steps }), validator.at('given'));
  for (const [index, step] of steps.entries()) validateStep(step, validator.at('steps', index));
}

function validateGroup({ owner, preferredOwners, resources = [] }: GivenGroup, validator: Validator): void {
  const requireNodes = (list: Validator, nodes: readonly string[] = []) => {
    for (const [index, node] of nodes.entries()) list.at(index).requireName('node', node);
  };
  validator.at('owner').requireName('node', owner);
  requireNodes(validator.at('preferredOwners'), preferredOwners);
  for (const [index, { possibleOwners, type }] of resources.entries()) {
    requireNodes(validator.at('resources', index, 'possibleOwners'), possibleOwners);
    validator.at('resources', index, 'type').requireResourceType(type);
  }
}

function validateStep(step: ScenarioStep, validator: Validator): void {
  const keys = Object.keys(step);
  if (keys.length !== 1) {
    validator.report('step.one', { found: keys.join(', ') || '-' });
    return;
  }
  const { refused, expect, within, never, always, run } = step;
  for (const [key, holder] of Object.entries({ within, never, always }))
    if (holder !== undefined) validateExpectation(holder.expect, validator.at(key, 'expect'));
  if (expect !== undefined) validateExpectation(expect, validator.at('expect'));
  if (refused !== undefined) validateStep(refused.step, validator.at('refused', 'step'));
  if (typeof run === 'object') validator.at('run', 'on').requireName('node', run.on);
  validateCommandStep(step, validator);
}
