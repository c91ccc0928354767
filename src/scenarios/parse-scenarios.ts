import { resourceTypeNames } from '#domain';
import { err, nearest, ok, type Result } from '#kernel';
import { checkShape, type LevelError, LevelErrors, type LevelPath, type Locate } from '#levels';
import { computersOf } from './build-given.ts';
import { selectorsOf } from './expectations.ts';
import { fieldsOfFault } from './fault-words.ts';
import { expandGroup, named } from './given-words.ts';
import {
  type Expectation,
  type GivenGroup,
  type GivenResource,
  type GivenVirtualServer,
  type ScenarioCase,
  type Step,
  scenarioSchema,
} from './scenario-schema.ts';
import { statesOf } from './scenario-states.ts';
import { serverResources } from './virtual-server.ts';

/** Checks a parsed scenario file. Returns either all of its scenarios or all errors with their locations. */
export function parseScenarios(
  value: unknown,
  locate: Locate,
): Result<readonly ScenarioCase[], readonly LevelError[]> {
  const errors = new LevelErrors(locate);
  const file = checkShape(scenarioSchema, value, ['scenarios'], errors);
  if (file === null) return err(errors.list);
  for (const [index, scenario] of file.cases.entries()) {
    const at: LevelPath = ['scenarios', 'cases', index];
    if (file.cases.findIndex(({ id }) => id === scenario.id) < index)
      errors.add([...at, 'id'], 'name.duplicate', { name: scenario.id });
    new CaseCheck(scenario, at, errors).run();
  }
  const { cases, certification = [] } = file;
  return errors.list.length > 0 ? err(errors.list) : ok(cases.map((one) => ({ ...one, certification })));
}

type Named = 'node' | 'network' | 'group' | 'resource' | 'evs';

/** The short names of an EVS's resources (E-8 to E-17). */
const evsResources = [
  'IP',
  'Name',
  'Disk',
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
function namesOf({
  given,
  steps,
}: ScenarioCase): Readonly<Record<'group' | 'resource' | 'evs', readonly string[]>> {
  const made = steps.flatMap(({ create }) => (create === undefined ? [] : [create]));
  const groups = [
    ...(given.groups ?? []).flatMap(expandGroup),
    ...made
      .filter(({ resource }) => resource === undefined)
      .map(({ group }) => named<GivenGroup>(group))
      .filter((group) => group !== undefined)
      .flatMap(expandGroup),
  ];
  const evs = [...(given.evs ?? []), ...made.map((part) => named(part.evs))]
    .filter((part) => part !== undefined)
    .map(({ name }) => name);
  const servers = made
    .map((part) => named<GivenVirtualServer>(part.virtualServer))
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
      ...made.flatMap(({ resource }) => named(resource)?.name ?? []),
      ...evs.flatMap((name) => evsResources.map((short) => `${short} (${name})`)),
      ...servers.flatMap(({ name, application }) => [
        ...serverResources(name),
        ...(application === undefined ? [] : [named<GivenResource>(application)?.name ?? '']),
      ]),
    ],
  };
}

/**
 * Checks rules that the schema cannot express: one action per step, existing names, and valid types and
 * states.
 */
class CaseCheck {
  readonly #scenario: ScenarioCase;
  readonly #at: LevelPath;
  readonly #errors: LevelErrors;
  readonly #names: Readonly<Record<Named, readonly string[]>>;
  /**
   * Whether steps can introduce names: a command line can rename objects, and a new subnet creates a network.
   */
  readonly #hasDynamicNames: boolean;

  constructor(scenario: ScenarioCase, at: LevelPath, errors: LevelErrors) {
    this.#scenario = scenario;
    this.#at = at;
    this.#errors = errors;
    const { networks } = scenario.given;
    this.#names = {
      node: computersOf(scenario),
      network: Object.keys(networks ?? { public: {}, private: {} }),
      ...namesOf(scenario),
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
      this.#checkName('node', group.owner, [...at, 'owner']);
      for (const [place, node] of (group.preferredOwners ?? []).entries())
        this.#checkName('node', node, [...at, 'preferredOwners', place]);
      for (const [place, resource] of (group.resources ?? []).entries()) {
        const here = [...at, 'resources', place];
        for (const [owner, node] of (resource.possibleOwners ?? []).entries())
          this.#checkName('node', node, [...here, 'possibleOwners', owner]);
        this.#checkType(resource.type, [...here, 'type']);
      }
    }
  }

  #checkType(type: string | undefined, at: LevelPath): void {
    if (type === undefined || resourceTypeNames.includes(type)) return;
    this.#reportUnknown('resource type', type, resourceTypeNames, at);
  }

  #checkStep(step: Step, at: LevelPath): void {
    const words = Object.keys(step);
    if (words.length !== 1) {
      this.#errors.add(at, 'step.one', { found: words.join(', ') || '-' });
      return;
    }
    const { refused, expect, within, never, always, ...simple } = step;
    for (const [word, holder] of Object.entries({ within, never, always }))
      if (holder !== undefined) this.#checkExpectation(holder.expect, [...at, word, 'expect']);
    if (expect !== undefined) this.#checkExpectation(expect, [...at, 'expect']);
    if (refused === undefined) this.#checkSimple(simple, at);
    else this.#checkStep(refused.step, [...at, 'refused', 'step']);
  }

  #checkSimple(step: Step, at: LevelPath): void {
    const { create, addDependency, set, fault, heal } = step;
    this.#checkName('node', typeof step.run === 'object' ? step.run.on : undefined, [...at, 'run', 'on']);
    if (create !== undefined) this.#checkCreation(create, [...at, 'create']);
    this.#checkName('resource', addDependency?.from, [...at, 'addDependency', 'from']);
    this.#checkName('resource', addDependency?.on, [...at, 'addDependency', 'on']);
    for (const word of [
      'pause',
      'resume',
      'evict',
      'add',
      'stopService',
      'powerOn',
      'shutdown',
      'reboot',
    ] as const)
      this.#checkName('node', step[word], [...at, word]);
    this.#checkName(
      'node',
      typeof step.startService === 'object' ? step.startService.node : step.startService,
      [...at, 'startService'],
    );
    this.#checkName('evs', step.removeEvs, [...at, 'removeEvs']);
    this.#checkName('evs', step.upgradeEvs, [...at, 'upgradeEvs']);
    this.#checkName('node', step.certificate, [...at, 'certificate']);
    this.#checkName('node', typeof step.setup === 'object' ? step.setup.node : step.setup, [...at, 'setup']);
    for (const word of ['disks', 'connection', 'install', 'uninstall', 'goexchange'] as const)
      this.#checkName('node', step[word]?.node, [...at, word, 'node']);
    this.#checkName('node', step.nlb?.host, [...at, 'nlb', 'host']);
    this.#checkName('resource', step.fail, [...at, 'fail']);
    this.#checkName('group', step.move?.group, [...at, 'move', 'group']);
    if (step.move?.to !== 'best') this.#checkName('node', step.move?.to, [...at, 'move', 'to']);
    this.#checkOneTarget(set, [...at, 'set'], ['resource', 'group', 'network']);
    for (const word of ['online', 'offline', 'delete'] as const) {
      this.#checkOneTarget(step[word], [...at, word], ['group', 'resource']);
      this.#checkName('group', step[word]?.group, [...at, word, 'group']);
      this.#checkName('resource', step[word]?.resource, [...at, word, 'resource']);
    }
    if (set !== undefined) {
      for (const kind of ['resource', 'group', 'network'] as const)
        this.#checkName(kind, set[kind], [...at, 'set', kind]);
    }
    for (const [word, part] of Object.entries({ fault, heal })) {
      if (part === undefined) continue;
      for (const kind of fieldsOfFault(part.kind))
        if (part[kind] === undefined && !(word === 'heal' && kind === 'between'))
          this.#errors.add([...at, word], 'key.missing', { key: kind });
      for (const kind of ['node', 'network', 'resource', 'evs'] as const)
        this.#checkName(kind, part[kind], [...at, word, kind]);
    }
  }

  #checkExpectation(expected: Expectation, at: LevelPath): void {
    const chosen = selectorsOf(expected);
    if (chosen.length !== 1) this.#errors.add(at, 'expect.one', { found: chosen.join(', ') || '-' });
    for (const kind of ['node', 'network', 'group', 'resource'] as const)
      this.#checkName(kind, expected[kind], [...at, kind]);
    for (const kind of ['node', 'group', 'resource', 'network', 'interface', 'nlbHost'] as const) {
      const possible: readonly string[] = statesOf[kind];
      for (const word of ['state', 'stateNot'] as const) {
        const state = expected[word];
        if (expected[kind] !== undefined && state !== undefined && !possible.includes(state))
          this.#reportUnknown('state', state, possible, [...at, word]);
      }
    }
    for (const node of expected.heldBy ?? []) this.#checkName('node', node, [...at, 'heldBy']);
    this.#checkName('node', expected.processors?.node, [...at, 'processors', 'node']);
    this.#checkName('node', expected.goexchange?.node, [...at, 'goexchange', 'node']);
    this.#checkName('evs', expected.usersWithMail?.evs, [...at, 'usersWithMail', 'evs']);
    this.#checkName('resource', expected.volume?.resource, [...at, 'volume', 'resource']);
    this.#checkName('node', expected.nlbHost, [...at, 'nlbHost']);
    this.#checkName('node', expected.analysis?.node, [...at, 'analysis', 'node']);
    this.#checkName('node', expected.interface?.node, [...at, 'interface', 'node']);
    this.#checkName('network', expected.interface?.network, [...at, 'interface', 'network']);
  }

  #checkCreation({ resource, group, evs, virtualServer }: NonNullable<Step['create']>, at: LevelPath): void {
    if (resource === undefined) {
      this.#checkOneTarget({ group, evs, virtualServer }, at, ['group', 'evs', 'virtualServer']);
      const server = named<GivenVirtualServer>(virtualServer);
      this.#checkName('group', server?.inGroup, [...at, 'virtualServer', 'inGroup']);
      const application = named<GivenResource>(server?.application);
      if (application !== undefined)
        this.#checkType(application.type, [...at, 'virtualServer', 'application', 'type']);
      return;
    }
    if (typeof resource === 'object') this.#checkType(resource.type, [...at, 'resource', 'type']);
    if (group === undefined) this.#errors.add(at, 'key.missing', { key: 'group' });
    else this.#checkName('group', typeof group === 'string' ? group : group.name, [...at, 'group']);
  }

  /** Requires exactly one target, because a step without a target would silently do nothing. */
  #checkOneTarget<K extends string>(
    target: { readonly [W in K]?: unknown } | undefined,
    at: LevelPath,
    kinds: readonly K[],
  ): void {
    if (target === undefined) return;
    const named = kinds.filter((kind) => target[kind] !== undefined);
    if (named.length !== 1) this.#errors.add(at, 'step.one', { found: named.join(', ') || '-' });
  }

  #checkName(kind: Named, name: string | undefined, at: LevelPath): void {
    if (name === undefined || (this.#hasDynamicNames && kind !== 'node')) return;
    if (!this.#names[kind].some((known) => known.toLowerCase() === name.toLowerCase()))
      this.#reportUnknown(kind, name, this.#names[kind], at);
  }

  #reportUnknown(what: string, name: string, known: readonly string[], at: LevelPath): void {
    const meant = nearest(name, known);
    if (meant === null) this.#errors.add(at, 'name.unknown', { what, name, known: known.join(', ') });
    else this.#errors.add(at, 'name.unknownMeant', { what, name, meant });
  }
}
