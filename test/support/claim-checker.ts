// Replays the claims of findings with the engine alone. It shares no code with the detectors or their proofs.
import {
  advanceWorldTo,
  type Command,
  executeCommand,
  getRemedyCommands,
  hasWeakness,
  nextEventAt,
  type Objective,
  pinFaultsToOccurrences,
  validateCommand,
  type World,
} from '#domain';
import { isDeviceOn, lostUserMs } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { type Claim, createSession, type Session } from '#session';
import { isFactTrue } from './fact-checker.ts';

type ClaimOf<Kind extends Claim['kind']> = Extract<Claim, { kind: Kind }>;

interface Replay {
  readonly until: number;
  readonly logLength?: number;
  readonly without?: readonly number[];
  /** Whether a fault hits what it hit in the run, and not whatever its level names at that time. */
  readonly keepsTargets?: boolean;
  readonly fixes?: ClaimOf<'exposed'>['weaknesses'];
}

/** An objective that waits for itself. */
const NEVER: Objective = {
  id: 'never',
  predicate: { kind: 'everyoneServed' },
  after: ['never'],
  metAt: null,
  isStanding: false,
  lapse: null,
};

const advance = (world: World, at: number) => (at > world.now ? advanceWorldTo(world, ms(at)) : world);

const give = (world: World, command: Command, seq = 0): World =>
  world.goal.outcome === 'running'
    ? executeCommand(world, { seq, at: world.now, actor: 'script', command }).world
    : world;

/** A trainee who had made these fixes would neither undo them, nor use an outlet that they have taken. */
function adaptToFixes(world: World, command: Command, fixes: readonly string[]): Command | undefined {
  if (command.type === 'pressPowerButton' && fixes.includes(JSON.stringify(command)))
    return isDeviceOn(world, `dev:${command.device}`) ? undefined : command;
  if (command.type === 'disconnectCable' && fixes.some((one) => one.includes(`"from":"${command.port}"`)))
    return undefined;
  if (command.type !== 'connectCable' || !fixes.some((one) => one.includes(`"to":"${command.to}"`)))
    return command;
  const others = world.entities.device[world.entities.port[command.to]?.device ?? 'dev:']?.ports ?? [];
  return others.map((to) => ({ ...command, to })).find((one) => validateCommand(world, one).ok);
}

/** Plays a run again from its start. It cannot end early, and its faults keep their times. */
function replay(run: Session, { until, logLength, without = [], keepsTargets = true, fixes = [] }: Replay) {
  const { events, now: endsAt } = run.frame().world;
  const start = createSession(run).frame().world;
  const later = events.slice(start.events.length);
  const strikes = events.flatMap(({ type, at, data }) =>
    type === 'fault.struck' ? { fault: data.fault, at, ...(keepsTargets && { hit: data.hit }) } : [],
  );
  const divergesAt = Math.min(
    ...run.log().flatMap(({ seq, at }) => (without.includes(seq) ? at : [])),
    ...fixes.map(({ since }) => since),
  );
  let [world, open, hasDiverged] = [start, fixes, false];
  const diverge = () => {
    if (!hasDiverged)
      world = pinFaultsToOccurrences(
        {
          ...world,
          goal: { ...world.goal, objectives: [...world.goal.objectives, NEVER] },
          queue: world.queue.filter(({ at, event }) => at >= endsAt || event.type !== 'DEADLINE'),
        },
        strikes,
      );
    hasDiverged = true;
  };
  const given = new Set<string>();
  const passTo = (at: number) => {
    while (world.now < at && world.goal.outcome === 'running') {
      if (world.now >= divergesAt) diverge();
      for (const one of open.filter(({ since }) => since <= world.now)) {
        for (const command of hasWeakness(world, one) ? getRemedyCommands(world, one) : []) {
          if (given.has(JSON.stringify(command)) || !validateCommand(world, command).ok) continue;
          given.add(JSON.stringify(command));
          world = give(world, command);
        }
        if (!hasWeakness(world, one)) open = open.filter((other) => other !== one);
      }
      const stops = [divergesAt, ...open.flatMap(({ since }) => [since, nextEventAt(world) ?? at])];
      world = advance(world, Math.min(at, ...stops.filter((stop) => stop > world.now)));
    }
  };
  let rejected = 0;
  for (const { seq, at, command } of run.log().slice(0, logLength)) {
    const wasRejected = later.some((event) => event.type === 'command.refused' && event.data.seq === seq);
    if (at > until) break;
    passTo(at);
    if (without.includes(seq)) diverge();
    // A fix can make a rejected command work, but leaving out an action must not add one.
    if (without.includes(seq) || (wasRejected && hasDiverged && fixes.length === 0)) continue;
    if (!wasRejected && !validateCommand(world, command).ok) rejected += 1;
    const adapted = fixes.length === 0 ? command : adaptToFixes(world, command, [...given]);
    if (adapted !== undefined) world = give(world, adapted, seq);
  }
  passTo(until);
  return { world, rejected };
}

function playSteps(run: Session, { moment, steps }: ClaimOf<'fixes'>, until: number): World {
  let { world } = replay(run, { until: moment.at, logLength: moment.logLength });
  for (const [index, { at, command }] of steps.entries())
    world = give(advance(world, at), command, 10_000 + index);
  return advance(world, until);
}

function checkChange(
  run: Session,
  { fact, moment, seqs, laterMs = 0 }: Omit<ClaimOf<'caused'>, 'kind'>,
  wasTrue: boolean,
) {
  const { at: until, logLength } = moment;
  return (
    isFactTrue(replay(run, { until, logLength }).world, fact) === wasTrue &&
    isFactTrue(replay(run, { until: until + laterMs, logLength, without: seqs }).world, fact) !== wasTrue
  );
}

function checkCost(run: Session, { seqs, apartFrom, userMs = 0, until = 0 }: ClaimOf<'cost'>): boolean {
  const [base, changed] = [apartFrom, [...apartFrom, ...seqs]].map((without) =>
    replay(run, { until, without, keepsTargets: false }),
  );
  const saved = lostUserMs(base?.world as World) - lostUserMs(changed?.world as World);
  // A failover test that the replay rejects saves downtime too, which is not the action's.
  return Math.abs(saved - userMs) < minutes(1) || (saved > userMs && changed?.rejected !== 0);
}

function checkExposure(run: Session, { weaknesses: fixes, fact, userMs = 0 }: ClaimOf<'exposed'>): boolean {
  const end = run.frame().world;
  const { world } = replay(run, { until: end.now, fixes, keepsTargets: fact !== undefined });
  if (fact) return isFactTrue(end, fact) && !isFactTrue(world, fact);
  // When exactly a fix is applied shifts the random recovery times, so the figures agree within a tenth.
  const saved = lostUserMs(end) - lostUserMs(world);
  const hits = ({ events }: World) =>
    events.flatMap(({ type, data }) => (type === 'fault.struck' ? data.hit : [])).join();
  // If a fault then hits another node, the trainee's later repairs no longer apply, and only the time before it counts.
  return (
    Math.abs(saved - userMs) <= minutes(1) + userMs / 10 ||
    (hits(world) !== hits(end) && userMs > 0 && isSavedBeforeRedirect())
  );

  function isSavedBeforeRedirect(): boolean {
    const strikes = world.events.filter(({ type }) => type === 'fault.struck');
    const moved = end.events.find(
      (one) =>
        one.type === 'fault.struck' &&
        !strikes.some(({ data }) => JSON.stringify(data) === JSON.stringify(one.data)),
    );
    const until = (moved?.at ?? 0) - 1;
    const early =
      lostUserMs(replay(run, { until }).world) -
      lostUserMs(replay(run, { until, fixes, keepsTargets: false }).world);
    return Math.abs(early - userMs) <= minutes(1) + userMs / 10;
  }
}

/** Whether a claim is true of a run. */
export function checkClaim(run: Session, claim: Claim): boolean {
  switch (claim.kind) {
    case 'holds':
      return isFactTrue(
        replay(run, { until: claim.moment.at, logLength: claim.moment.logLength }).world,
        claim.fact,
      );
    case 'caused':
    case 'fixed':
      return checkChange(run, claim, claim.kind === 'caused');
    case 'cost':
      return checkCost(run, claim);
    case 'exposed':
      return checkExposure(run, claim);
    case 'fixes': {
      const others = { ...claim, steps: claim.steps.filter(({ task }) => task === undefined) };
      return (
        !isFactTrue(playSteps(run, claim, claim.until), claim.fact) &&
        isFactTrue(playSteps(run, others, claim.until + minutes(10)), claim.fact)
      );
    }
  }
}
