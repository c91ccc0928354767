import { builtInResourceTypeNames } from '#domain';
import { err, findClosestMatch, ok, type Result } from '#kernel';
import {
  type LevelError,
  LevelErrorCollector,
  type LevelValuePath,
  parseWithSchema,
  type SourceLocator,
} from '#levels';
import { listComputerNames } from './build-initial-state.ts';
import { getSelectorKeys } from './expectations.ts';
import { isControllerFault, requiredFaultFields } from './fault-schema.ts';
import { listLabControllers } from './lab-directory.ts';
import {
  type Expectation,
  type GivenGroup,
  type GivenResource,
  type ScenarioStep,
  scenarioFileSchema,
  type TestScenario,
  type VirtualServerStepArgs,
} from './scenario-schema.ts';
import { statesByKind } from './scenario-states.ts';
import { expandNameShorthand, expandNumberedGroups } from './shorthand.ts';
import { virtualServerResourceNames } from './virtual-server.ts';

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
    new ScenarioChecker(scenario, at, errors).run();
  }
  const { cases, certification = [] } = file;
  return errors.list.length > 0 ? err(errors.list) : ok(cases.map((one) => ({ ...one, certification })));
}

type ObjectKind = 'node' | 'network' | 'group' | 'resource' | 'evs';

/** The short names of an EVS's resources (E-8 to E-17). */
const evsResources = [
  'IP',
  'Name',
  'Disk',
  'Logs',
  'SA',
  'IS',
  'MTA',
  'Routing',
  'Search',
  'SMTP',
  'HTTP',
  'POP3',
  'IMAP4',
];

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
  return {
    evs,
    group: ['Cluster Group', ...[...groups, ...servers].map(({ name }) => name), ...evs],
    resource: [
      'Cluster IP Address',
      'Cluster Name',
      'Disk Q:',
      'Majority Node Set',
      'Local Quorum',
      'MSDTC',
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

/**
 * Checks rules that the schema cannot express: one action per step, existing names, and valid types and
 * states.
 */
class ScenarioChecker {
  readonly #scenario: TestScenario;
  readonly #at: LevelValuePath;
  readonly #errors: LevelErrorCollector;
  readonly #names: Readonly<Record<ObjectKind, readonly string[]>>;
  /**
   * Whether steps can introduce names: a command line can rename objects, and a new subnet creates a network.
   */
  readonly #hasDynamicNames: boolean;

  constructor(scenario: TestScenario, at: LevelValuePath, errors: LevelErrorCollector) {
    this.#scenario = scenario;
    this.#at = at;
    this.#errors = errors;
    const { networks } = scenario.given;
    this.#names = {
      node: listComputerNames(scenario),
      network: Object.keys(networks ?? { public: {}, private: {} }),
      ...collectNames(scenario),
    };
    this.#hasDynamicNames = scenario.steps.some(
      ({ run, connection }) => run !== undefined || connection !== undefined,
    );
  }

  run(): void {
    const { nodes, nlb, computers } = this.#scenario.given;
    if (nodes.length === 0 && nlb === undefined && computers === undefined)
      this.#errors.add([...this.#at, 'given', 'nodes'], 'key.missing', { key: 'nodes' });
    this.#checkGroups();
    for (const [index, step] of this.#scenario.steps.entries())
      this.#checkStep(step, [...this.#at, 'steps', index]);
  }

  #checkGroups(): void {
    for (const [index, group] of (this.#scenario.given.groups ?? []).entries()) {
      const at = [...this.#at, 'given', 'groups', index];
      this.#reportIfUnknownName('node', group.owner, [...at, 'owner']);
      for (const [place, node] of (group.preferredOwners ?? []).entries())
        this.#reportIfUnknownName('node', node, [...at, 'preferredOwners', place]);
      for (const [place, resource] of (group.resources ?? []).entries()) {
        const here = [...at, 'resources', place];
        for (const [owner, node] of (resource.possibleOwners ?? []).entries())
          this.#reportIfUnknownName('node', node, [...here, 'possibleOwners', owner]);
        this.#checkType(resource.type, [...here, 'type']);
      }
    }
  }

  #checkType(type: string | undefined, at: LevelValuePath): void {
    if (type === undefined || builtInResourceTypeNames.includes(type)) return;
    this.#reportUnknown('resource type', type, builtInResourceTypeNames, at);
  }

  #checkStep(step: ScenarioStep, at: LevelValuePath): void {
    const keys = Object.keys(step);
    if (keys.length !== 1) {
      this.#errors.add(at, 'step.one', { found: keys.join(', ') || '-' });
      return;
    }
    const { refused, expect, within, never, always, ...simple } = step;
    for (const [key, holder] of Object.entries({ within, never, always }))
      if (holder !== undefined) this.#checkExpectation(holder.expect, [...at, key, 'expect']);
    if (expect !== undefined) this.#checkExpectation(expect, [...at, 'expect']);
    if (refused === undefined) this.#checkSimple(simple, at);
    else this.#checkStep(refused.step, [...at, 'refused', 'step']);
  }

  #checkSimple(step: ScenarioStep, at: LevelValuePath): void {
    const { create, addDependency, set } = step;
    this.#reportIfUnknownName('node', typeof step.run === 'object' ? step.run.on : undefined, [
      ...at,
      'run',
      'on',
    ]);
    if (create !== undefined) this.#checkCreation(create, [...at, 'create']);
    this.#reportIfUnknownName('resource', addDependency?.from, [...at, 'addDependency', 'from']);
    this.#reportIfUnknownName('resource', addDependency?.on, [...at, 'addDependency', 'on']);
    for (const key of ['resource', 'by'] as const)
      this.#reportIfUnknownName('resource', step.recoverDisk?.[key], [...at, 'recoverDisk', key]);
    for (const key of [
      'pause',
      'resume',
      'evict',
      'add',
      'stopService',
      'powerOn',
      'shutdown',
      'reboot',
      'stopTool',
      'stopCheck',
    ] as const)
      this.#reportIfUnknownName('node', step[key], [...at, key]);
    this.#reportIfUnknownName(
      'node',
      typeof step.startService === 'object' ? step.startService.node : step.startService,
      [...at, 'startService'],
    );
    for (const key of ['backUp', 'restore', 'files'] as const) {
      const value = step[key];
      if (typeof value === 'object' && 'evs' in value)
        this.#reportIfUnknownName('evs', value.evs, [...at, key, 'evs']);
    }
    this.#reportIfUnknownName('evs', step.removeEvs, [...at, 'removeEvs']);
    for (const evs of [step.upgradeEvs].flat()) this.#reportIfUnknownName('evs', evs, [...at, 'upgradeEvs']);
    this.#reportIfUnknownName('evs', step.cancelUpgrade, [...at, 'cancelUpgrade']);
    this.#reportIfUnknownName('node', step.certificate, [...at, 'certificate']);
    this.#reportIfUnknownName('node', typeof step.setup === 'object' ? step.setup.node : step.setup, [
      ...at,
      'setup',
    ]);
    for (const key of ['disks', 'connection', 'install', 'uninstall', 'goexchange', 'iis'] as const)
      this.#reportIfUnknownName('node', step[key]?.node, [...at, key, 'node']);
    this.#reportIfUnknownName(
      'node',
      step.nlb !== undefined && 'host' in step.nlb ? step.nlb.host : undefined,
      [...at, 'nlb', 'host'],
    );
    this.#reportIfUnknownName('resource', step.fail, [...at, 'fail']);
    this.#reportIfUnknownName('group', step.move?.group, [...at, 'move', 'group']);
    if (step.move?.to !== 'best') this.#reportIfUnknownName('node', step.move?.to, [...at, 'move', 'to']);
    this.#checkOneTarget(set, [...at, 'set'], ['resource', 'group', 'network']);
    for (const key of ['online', 'offline', 'delete'] as const) {
      this.#checkOneTarget(step[key], [...at, key], ['group', 'resource']);
      this.#reportIfUnknownName('group', step[key]?.group, [...at, key, 'group']);
      this.#reportIfUnknownName('resource', step[key]?.resource, [...at, key, 'resource']);
    }
    if (set !== undefined) {
      for (const kind of ['resource', 'group', 'network'] as const)
        this.#reportIfUnknownName(kind, set[kind], [...at, 'set', kind]);
    }
    this.#checkFaults(step, at);
  }

  #checkFaults({ fault, heal }: ScenarioStep, at: LevelValuePath): void {
    for (const [key, part] of Object.entries({ fault, heal })) {
      if (part === undefined) continue;
      for (const kind of requiredFaultFields(part.kind))
        if (part[kind] === undefined && !(key === 'heal' && kind === 'between'))
          this.#errors.add([...at, key], 'key.missing', { key: kind });
      for (const kind of ['network', 'resource', 'evs'] as const)
        this.#reportIfUnknownName(kind, part[kind], [...at, key, kind]);
      if (isControllerFault(part.kind)) this.#checkController(part.node, [...at, key, 'node']);
      else this.#reportIfUnknownName('node', part.node, [...at, key, 'node']);
    }
  }

  #checkController(name: string | undefined, at: LevelValuePath): void {
    const known = listLabControllers({ controllers: this.#scenario.given.domainControllers }).map(
      (one) => one.name,
    );
    if (name !== undefined && !known.includes(name))
      this.#reportUnknown('domain controller', name, known, at);
  }

  #checkExpectation(expected: Expectation, at: LevelValuePath): void {
    const chosen = getSelectorKeys(expected);
    if (chosen.length !== 1) this.#errors.add(at, 'expect.one', { found: chosen.join(', ') || '-' });
    for (const kind of ['node', 'network', 'group', 'resource'] as const)
      this.#reportIfUnknownName(kind, expected[kind], [...at, kind]);
    for (const kind of ['node', 'group', 'resource', 'network', 'interface', 'nlbHost', 'backup'] as const) {
      const possible: readonly string[] = statesByKind[kind];
      for (const key of ['state', 'stateNot'] as const) {
        const state = expected[key];
        if (expected[kind] !== undefined && state !== undefined && !possible.includes(state))
          this.#reportUnknown('state', state, possible, [...at, key]);
      }
    }
    for (const node of expected.heldBy ?? []) this.#reportIfUnknownName('node', node, [...at, 'heldBy']);
    this.#reportIfUnknownName('node', expected.processors?.node, [...at, 'processors', 'node']);
    this.#reportIfUnknownName('node', expected.goexchange?.node, [...at, 'goexchange', 'node']);
    this.#reportIfUnknownName('evs', expected.usersWithMail?.evs, [...at, 'usersWithMail', 'evs']);
    this.#reportIfUnknownName('resource', expected.volume?.resource, [...at, 'volume', 'resource']);
    this.#reportIfUnknownName('node', expected.nlbHost, [...at, 'nlbHost']);
    this.#reportIfUnknownName('node', expected.analysis?.node, [...at, 'analysis', 'node']);
    this.#reportIfUnknownName('node', expected.interface?.node, [...at, 'interface', 'node']);
    this.#reportIfUnknownName('network', expected.interface?.network, [...at, 'interface', 'network']);
  }

  #checkCreation(
    { resource, group, evs, virtualServer }: NonNullable<ScenarioStep['create']>,
    at: LevelValuePath,
  ): void {
    if (resource === undefined) {
      this.#checkOneTarget({ group, evs, virtualServer }, at, ['group', 'evs', 'virtualServer']);
      const server = expandNameShorthand<VirtualServerStepArgs>(virtualServer);
      this.#reportIfUnknownName('group', server?.inGroup, [...at, 'virtualServer', 'inGroup']);
      const application = expandNameShorthand<GivenResource>(server?.application);
      if (application !== undefined)
        this.#checkType(application.type, [...at, 'virtualServer', 'application', 'type']);
      return;
    }
    if (typeof resource === 'object') this.#checkType(resource.type, [...at, 'resource', 'type']);
    if (group === undefined) this.#errors.add(at, 'key.missing', { key: 'group' });
    else this.#reportIfUnknownName('group', typeof group === 'string' ? group : group.name, [...at, 'group']);
  }

  /** Requires exactly one target, because a step without a target would silently do nothing. */
  #checkOneTarget<K extends string>(
    target: { readonly [W in K]?: unknown } | undefined,
    at: LevelValuePath,
    kinds: readonly K[],
  ): void {
    if (target === undefined) return;
    const named = kinds.filter((kind) => target[kind] !== undefined);
    if (named.length !== 1) this.#errors.add(at, 'step.one', { found: named.join(', ') || '-' });
  }

  #reportIfUnknownName(kind: ObjectKind, name: string | undefined, at: LevelValuePath): void {
    if (name === undefined || (this.#hasDynamicNames && kind !== 'node')) return;
    if (!this.#names[kind].some((known) => known.toLowerCase() === name.toLowerCase()))
      this.#reportUnknown(kind, name, this.#names[kind], at);
  }

  #reportUnknown(what: string, name: string, known: readonly string[], at: LevelValuePath): void {
    const meant = findClosestMatch(name, known);
    if (meant === null) this.#errors.add(at, 'name.unknown', { what, name, known: known.join(', ') });
    else this.#errors.add(at, 'name.unknownMeant', { what, name, meant });
  }
}
