import { type Command, type Group, rows, type World } from '#domain';
import { groupState, isGroupBusy, listClusterNodes } from '#domain/selectors';
import { ms } from '#kernel';
import type { LevelWithFaultyRuns } from '#levels';
import { createSession, runScript, type Session } from '#session';

const MINUTE = 60_000;

/** Chooses a command when the step is due. Returns null if no action is needed. */
type DrillStep = (session: Session) => Command | null | 'impossible';

/** The owner of each group at the start of the drill. */
type OriginalOwners = ReadonlyMap<string, string>;

function ownerOf(world: World, group: string): string {
  const owner = rows(world, 'group').find(({ name }) => name === group)?.owner;
  return rows(world, 'node').find(({ id }) => id === owner)?.name ?? '';
}

const isSettled = (world: World): boolean =>
  rows(world, 'group').every(
    (group) => !isGroupBusy(world, group.id) && groupState(world, group) !== 'Pending',
  );

/**
 * Tries the move in a forked session and returns whether the group is running on `node` a few minutes later.
 */
function moveSucceeds(session: Session, command: Command, group: string, node: string): boolean {
  const { events, now } = session.frame().world;
  const copy = session.fork(now);
  copy.submit(command);
  copy.advanceTo(ms(now + 5 * MINUTE));
  const { world } = copy.frame();
  const noFailover = world.events.slice(events.length).every(({ type }) => type !== 'group.failingOver');
  return noFailover && isSettled(world) && ownerOf(world, group) === node;
}

const moveAway =
  (group: string): DrillStep =>
  (session) => {
    const { world } = session.frame();
    for (const { name: to } of listClusterNodes(world)) {
      const command = { type: 'moveGroup', group, to } as const;
      if (session.query(command).ok && moveSucceeds(session, command, group, to)) return command;
    }
    return 'impossible';
  };

const moveBack =
  (group: string, homes: OriginalOwners): DrillStep =>
  (session) => {
    const to = homes.get(group) ?? '';
    return ownerOf(session.frame().world, group) === to ? null : { type: 'moveGroup', group, to };
  };

const commandStep =
  (command: Command): DrillStep =>
  () =>
    command;

/** The groups, node and store on which a drill operates. */
interface DrillTargets {
  readonly homes: OriginalOwners;
  readonly groups: readonly string[];
  /** The group of the first virtual server. `node` is its owner. */
  readonly mail: string;
  readonly node: string;
  readonly store: string;
}

const stopAndStart = ({ node }: DrillTargets): readonly DrillStep[] => [
  commandStep({ type: 'stopClusterService', node }),
  commandStep({ type: 'startClusterService', node }),
];

/** Drills that a careful administrator might run once, before any failure. */
export const routineDrills = {
  moves: ({ groups }) => groups.map(moveAway),
  movesHome: ({ groups, homes }) => groups.flatMap((group) => [moveAway(group), moveBack(group, homes)]),
  pause: ({ node }) => [commandStep({ type: 'pauseNode', node }), commandStep({ type: 'resumeNode', node })],
  failure: ({ store }) => [commandStep({ type: 'failResource', resource: store })],
  service: stopAndStart,
  serviceHome: (targets) => [
    ...stopAndStart(targets),
    ...targets.groups
      .filter((group) => targets.homes.get(group) === targets.node)
      .map((group) => moveBack(group, targets.homes)),
  ],
} satisfies Record<string, (targets: DrillTargets) => readonly DrillStep[]>;

/** Drills that are too disruptive for working hours. */
export const excessiveDrills = {
  twice: ({ mail, homes }) => [moveAway(mail), moveBack(mail, homes), moveAway(mail), moveBack(mail, homes)],
  offline: ({ mail }) => [
    commandStep({ type: 'offlineGroup', group: mail }),
    ...Array<DrillStep>(8).fill(() => null),
    commandStep({ type: 'onlineGroup', group: mail }),
  ],
  helped: ({ store }) => [
    commandStep({ type: 'setResourceProperties', resource: store, restartAction: 'doNotRestart' }),
    commandStep({ type: 'failResource', resource: store }),
    ...Array<DrillStep>(8).fill(() => null),
    commandStep({ type: 'onlineResource', resource: store }),
  ],
} satisfies Record<string, (targets: DrillTargets) => readonly DrillStep[]>;

/** Builds the steps of a drill. */
export type DrillPlan = (targets: DrillTargets) => readonly DrillStep[];

function findDrillTargets(world: World): DrillTargets {
  const groups = rows(world, 'group').map(({ name }) => name);
  const byId = new Map<string, Group>(rows(world, 'group').map((group) => [group.id, group]));
  const mail = byId.get(rows(world, 'evs')[0]?.group ?? '')?.name ?? '';
  const store = rows(world, 'resource').find(
    ({ group, name }) => byId.get(group)?.name === mail && name.startsWith('Exchange Information Store'),
  );
  const homes = new Map(groups.map((group) => [group, ownerOf(world, group)]));
  return { homes, groups, mail, node: homes.get(mail) ?? '', store: store?.name ?? '' };
}

/**
 * Runs a drill at one command per minute, starting after the last solution step that precedes the first
 * fault.
 */
class Administrator {
  readonly rejected: string[] = [];
  submitted = 0;
  private steps: readonly DrillStep[] | null = null;
  private skipped = 0;
  private next = 0;
  private readonly session: Session;
  private readonly plan: DrillPlan;

  constructor(session: Session, plan: DrillPlan) {
    this.session = session;
    this.plan = plan;
  }

  /** Whether every step of the drill was performed. */
  get isDone(): boolean {
    return this.steps?.length === 0 && this.skipped === 0;
  }

  tick(): void {
    const { world } = this.session.frame();
    if (world.now < this.next || !isSettled(world)) return;
    const isSafe = Object.keys(world.ledger.open).length === 0 && !world.ledger.riskReasons.includes('node');
    if (
      this.steps === null &&
      !(isSafe && rows(world, 'evs').some(({ inServiceSince }) => inServiceSince !== null))
    )
      return;
    const [act, ...rest] = this.steps ?? this.plan(findDrillTargets(world));
    this.steps = rest;
    this.next = world.now + MINUTE;
    const command = act?.(this.session) ?? null;
    if (command === 'impossible') this.skipped += 1;
    if (command === null || command === 'impossible') return;
    const verdict = this.session.submit(command);
    this.submitted += 1;
    if (!verdict.ok) this.rejected.push(`${command.type}: ${verdict.reason}`);
  }
}

const hasFaultOccurred = ({ events }: World): boolean => events.some(({ type }) => type === 'fault.struck');

const stepCountCache = new Map<string, number>();

/** Counts the solution steps that precede the first fault. */
function stepsBeforeFault(level: LevelWithFaultyRuns, seed: number): number {
  const key = `${level.id} ${seed}`;
  const cached = stepCountCache.get(key);
  if (cached !== undefined) return cached;
  const session = createSession({ level, seed });
  runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  const strike = session.frame().world.events.find(({ type }) => type === 'fault.struck');
  const steps = session.log().filter(({ at }) => strike === undefined || at < strike.at).length;
  stepCountCache.set(key, steps);
  return steps;
}

/** Plays the reference solution and inserts a drill before the first fault. */
export function playWithDrill(level: LevelWithFaultyRuns, seed: number, plan: DrillPlan) {
  const session = createSession({ level, seed });
  const administrator = new Administrator(session, plan);
  const steps = stepsBeforeFault(level, seed);
  const advanceTo = session.advanceTo.bind(session);
  session.advanceTo = (at) => {
    const given = session.log().length - administrator.submitted;
    for (let { world } = session.frame(); given >= steps && world.now < at; { world } = session.frame()) {
      if (administrator.isDone || hasFaultOccurred(world) || world.goal.outcome !== 'running') break;
      administrator.tick();
      advanceTo(ms(Math.min(at, world.now + MINUTE)));
    }
    advanceTo(at);
  };
  const { refused } = runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  return {
    report: session.report(),
    refused: [
      ...administrator.rejected,
      ...refused.map(({ command, verdict }) => `${command.type}: ${verdict.reason}`),
    ],
    /** Whether the whole drill was possible and finished in time. */
    isDone: administrator.isDone,
    given: administrator.submitted,
  };
}
