import { type Command, type Group, rows, type World } from '#domain';
import { groupBusy, groupState, members } from '#domain/selectors';
import { ms } from '#kernel';
import type { ProvableLevel } from '#levels';
import { createSession, runScript, type Session } from '#session';

const MINUTE = 60_000;

/** Chooses a command when the step is due. Returns null if no action is needed. */
type Act = (session: Session) => Command | null | 'impossible';

/** The owner of each group at the start of the drill. */
type Homes = ReadonlyMap<string, string>;

function ownerOf(world: World, group: string): string {
  const owner = rows(world, 'group').find(({ name }) => name === group)?.owner;
  return rows(world, 'node').find(({ id }) => id === owner)?.name ?? '';
}

const isCalm = (world: World): boolean =>
  rows(world, 'group').every(
    (group) => !groupBusy(world, group.id) && groupState(world, group) !== 'Pending',
  );

/**
 * Tries the move in a forked session and returns whether the group is running on `node` a few minutes later.
 */
function runsThere(session: Session, command: Command, group: string, node: string): boolean {
  const { events, now } = session.frame().world;
  const copy = session.fork(now);
  copy.submit(command);
  copy.advanceTo(ms(now + 5 * MINUTE));
  const { world } = copy.frame();
  const went = world.events.slice(events.length).every(({ type }) => type !== 'group.failingOver');
  return went && isCalm(world) && ownerOf(world, group) === node;
}

const away =
  (group: string): Act =>
  (session) => {
    const { world } = session.frame();
    for (const { name: to } of members(world)) {
      const command = { type: 'moveGroup', group, to } as const;
      if (session.query(command).ok && runsThere(session, command, group, to)) return command;
    }
    return 'impossible';
  };

const home =
  (group: string, homes: Homes): Act =>
  (session) => {
    const to = homes.get(group) ?? '';
    return ownerOf(session.frame().world, group) === to ? null : { type: 'moveGroup', group, to };
  };

const give =
  (command: Command): Act =>
  () =>
    command;

/** The groups, node and store on which a drill operates. */
interface Room {
  readonly homes: Homes;
  readonly groups: readonly string[];
  /** The group of the first virtual server. `node` is its owner. */
  readonly mail: string;
  readonly node: string;
  readonly store: string;
}

const stopAndStart = ({ node }: Room): readonly Act[] => [
  give({ type: 'stopClusterService', node }),
  give({ type: 'startClusterService', node }),
];

/** Drills that a careful administrator might run once, before any failure. */
export const practices = {
  moves: ({ groups }) => groups.map(away),
  movesHome: ({ groups, homes }) => groups.flatMap((group) => [away(group), home(group, homes)]),
  pause: ({ node }) => [give({ type: 'pauseNode', node }), give({ type: 'resumeNode', node })],
  failure: ({ store }) => [give({ type: 'failResource', resource: store })],
  service: stopAndStart,
  serviceHome: (room) => [
    ...stopAndStart(room),
    ...room.groups
      .filter((group) => room.homes.get(group) === room.node)
      .map((group) => home(group, room.homes)),
  ],
} satisfies Record<string, (room: Room) => readonly Act[]>;

/** Drills that are too disruptive for working hours. */
export const excesses = {
  twice: ({ mail, homes }) => [away(mail), home(mail, homes), away(mail), home(mail, homes)],
  offline: ({ mail }) => [
    give({ type: 'offlineGroup', group: mail }),
    ...Array<Act>(8).fill(() => null),
    give({ type: 'onlineGroup', group: mail }),
  ],
  helped: ({ store }) => [
    give({ type: 'setResourceProperties', resource: store, restartAction: 'doNotRestart' }),
    give({ type: 'failResource', resource: store }),
    ...Array<Act>(8).fill(() => null),
    give({ type: 'onlineResource', resource: store }),
  ],
} satisfies Record<string, (room: Room) => readonly Act[]>;

/** Builds the steps of a drill. */
export type Plan = (room: Room) => readonly Act[];

function roomOf(world: World): Room {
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
  readonly refused: string[] = [];
  given = 0;
  private acts: readonly Act[] | null = null;
  private leftOut = 0;
  private next = 0;
  private readonly session: Session;
  private readonly plan: Plan;

  constructor(session: Session, plan: Plan) {
    this.session = session;
    this.plan = plan;
  }

  /** Whether every step of the drill was performed. */
  get isDone(): boolean {
    return this.acts?.length === 0 && this.leftOut === 0;
  }

  look(): void {
    const { world } = this.session.frame();
    if (world.now < this.next || !isCalm(world)) return;
    const isSafe = Object.keys(world.ledger.open).length === 0 && !world.ledger.riskReasons.includes('node');
    if (
      this.acts === null &&
      !(isSafe && rows(world, 'evs').some(({ inServiceSince }) => inServiceSince !== null))
    )
      return;
    const [act, ...rest] = this.acts ?? this.plan(roomOf(world));
    this.acts = rest;
    this.next = world.now + MINUTE;
    const command = act?.(this.session) ?? null;
    if (command === 'impossible') this.leftOut += 1;
    if (command === null || command === 'impossible') return;
    const verdict = this.session.submit(command);
    this.given += 1;
    if (!verdict.ok) this.refused.push(`${command.type}: ${verdict.reason}`);
  }
}

const hasStruck = ({ events }: World): boolean => events.some(({ type }) => type === 'fault.struck');

const counted = new Map<string, number>();

/** Counts the solution steps that precede the first fault. */
function stepsBeforeFault(level: ProvableLevel, seed: number): number {
  const key = `${level.id} ${seed}`;
  const known = counted.get(key);
  if (known !== undefined) return known;
  const session = createSession({ level, seed });
  runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  const strike = session.frame().world.events.find(({ type }) => type === 'fault.struck');
  const steps = session.log().filter(({ at }) => strike === undefined || at < strike.at).length;
  counted.set(key, steps);
  return steps;
}

/** Plays the reference solution and inserts a drill before the first fault. */
export function playWith(level: ProvableLevel, seed: number, plan: Plan) {
  const session = createSession({ level, seed });
  const administrator = new Administrator(session, plan);
  const steps = stepsBeforeFault(level, seed);
  const advanceTo = session.advanceTo.bind(session);
  session.advanceTo = (at) => {
    const given = session.log().length - administrator.given;
    for (let { world } = session.frame(); given >= steps && world.now < at; { world } = session.frame()) {
      if (administrator.isDone || hasStruck(world) || world.goal.outcome !== 'running') break;
      administrator.look();
      advanceTo(ms(Math.min(at, world.now + MINUTE)));
    }
    advanceTo(at);
  };
  const { refused } = runScript(session, session.level.reference, level.setup.deadlineMs + 1);
  return {
    report: session.report(),
    refused: [
      ...administrator.refused,
      ...refused.map(({ command, verdict }) => `${command.type}: ${verdict.reason}`),
    ],
    /** Whether the whole drill was possible and finished in time. */
    isDone: administrator.isDone,
    given: administrator.given,
  };
}
