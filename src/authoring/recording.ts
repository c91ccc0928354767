import type { Command, World } from '#domain';
import { members, rows } from '#domain/selectors';
import type { WrittenStep } from '#levels';
import type { Session } from '#session';

/**
 * How long a recorded step waits for its command to become valid. Operations can take longer on other seeds.
 */
const PATIENCE = '30m';

/** Converts a session's commands into solution steps that do not depend on the seed. */
export function solutionFrom(session: Session): readonly WrittenStep[] {
  const { world } = session.frame();
  const metBefore = objectivesMet(world);
  let before = 0;
  return session.deeds().map(({ seq, at, command }) => {
    const since = before;
    before = at;
    const met = metBefore.get(seq);
    const named = withoutNames(command, world, at);
    const isStruck = named !== command && struckAt(world, at) > since;
    const wait = isStruck ? at - struckAt(world, at) : met === undefined ? at - since : 0;
    return {
      name: 'solution',
      // A step that uses a fault placeholder automatically waits for the fault.
      ...(isStruck ? {} : waitOf(wait)),
      ...(met === undefined ? {} : { untilObjective: met }),
      patience: isStruck ? '8h' : PATIENCE,
      do: named as WrittenStep['do'],
    };
  });
}

/**
 * Maps each command's sequence number to the last objective met since the previous command. An objective that
 * a command completes is attributed to the next command.
 */
function objectivesMet({ events }: World): ReadonlyMap<number, string> {
  const found = new Map<number, string>();
  let met: string | null = null;
  for (const event of events) {
    if (event.at < 0) continue;
    if (event.type === 'objective.met') met = event.data.objective;
    if (event.type !== 'command.accepted') continue;
    if (met !== null) found.set(event.data.seq, met);
    met = null;
  }
  return found;
}

/** Converts a session's commands into setup steps, and returns them with the total setup duration. */
export function pastFrom(session: Session): {
  readonly steps: readonly WrittenStep[];
  readonly lasts: string;
} {
  const { world } = session.frame();
  const lengthMs = session.level.past?.lengthMs ?? 0;
  const given = world.events.filter(({ type, at }) => type === 'command.accepted' && at < 0);
  let before: number = given.at(-1)?.at ?? -lengthMs;
  const steps = session.deeds().map(({ at, command }) => {
    const step = { ...waitOf(at - before), patience: PATIENCE, do: command as unknown as WrittenStep['do'] };
    before = at;
    return step;
  });
  const minutes = Math.ceil((lengthMs + world.now) / 60_000) + REST_MINUTES;
  return { steps, lasts: spanOf(minutes * 60) };
}

/** Extra time, because the last job can take longer on other seeds. */
const REST_MINUTES = 15;

/** Formats seconds as a level file duration, such as `1h30m`. */
function spanOf(seconds: number): string {
  const parts = { h: Math.floor(seconds / 3600), m: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts)
    .map(([unit, count]) => (count === 0 ? '' : `${count}${unit}`))
    .join('');
}

function waitOf(ms: number): { readonly wait?: string } {
  return ms <= 0 ? {} : { wait: spanOf(Math.ceil(ms / 1000)) };
}

/** Returns the most recent fault that occurred at or before `at`. */
function newestFault(world: World, at: number) {
  return rows(world, 'fault')
    .filter(({ strikesAt, hit }) => hit !== null && strikesAt !== null && strikesAt <= at)
    .toSorted((a, b) => Number(a.strikesAt) - Number(b.strikesAt))
    .at(-1);
}

const struckAt = (world: World, at: number): number => Number(newestFault(world, at)?.strikesAt ?? 0);

/**
 * Replaces seed-dependent device names with `{hit}` and `{survivor}`. Returns the same object if nothing
 * changes.
 */
function withoutNames(command: Command, world: World, at: number): Command {
  const hit = newestFault(world, at)?.hit;
  if (hit === undefined || hit === null) return command;
  const others = members(world).filter(({ name }) => name !== hit);
  const isNode = rows(world, 'node').some(({ name }) => name === hit);
  const survivor = isNode && others.length === 1 ? others[0]?.name : undefined;
  const nameIn = (text: string): string => {
    const [device = '', ...port] = text.split('/');
    const known = device === hit ? '{hit}' : device === survivor ? '{survivor}' : device;
    return [known, ...port].join('/');
  };
  const replaced = JSON.stringify(command, (_, value: unknown) =>
    typeof value === 'string' ? nameIn(value) : value,
  );
  return replaced === JSON.stringify(command) ? command : (JSON.parse(replaced) as Command);
}
