import type { Command, World } from '#domain';
import { isIncidentCommand, listClusterNodes, rows } from '#domain/selectors';
import { msToDuration, type ScriptStepInput } from '#levels';
import type { Session } from '#session';

/**
 * How long a recorded step waits for its command to become valid. Operations can take longer on other seeds.
 */
const STEP_TIMEOUT = '30m';

/** Omits the incident report, which depends on the seed. Scripts close an incident automatically. */
const listRecordedCommands = (session: Session) =>
  session.deeds().filter(({ command }) => !isIncidentCommand(command.type));

/** Converts a session's commands into solution steps that do not depend on the seed. */
export function recordSolutionSteps(session: Session): readonly ScriptStepInput[] {
  const { world } = session.frame();
  const metBefore = objectivesMet(world);
  let before = 0;
  return listRecordedCommands(session).map(({ seq, at, command }) => {
    const since = before;
    before = at;
    const met = metBefore.get(seq);
    const generalized = withPlaceholders(command, world, at);
    const waitsForFault = generalized !== command && latestFaultTime(world, at) > since;
    const wait = waitsForFault ? at - latestFaultTime(world, at) : met === undefined ? at - since : 0;
    return {
      name: 'solution',
      // A step that uses a fault placeholder automatically waits for the fault.
      ...(waitsForFault ? {} : toWaitField(wait)),
      ...(met === undefined ? {} : { untilObjective: met }),
      patience: waitsForFault ? '8h' : STEP_TIMEOUT,
      do: generalized as ScriptStepInput['do'],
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
    if (event.type !== 'command.accepted' || isIncidentCommand(event.data.command)) continue;
    if (met !== null) found.set(event.data.seq, met);
    met = null;
  }
  return found;
}

/**
 * Converts log entries, by default the trainee's commands, into setup steps. Returns them with the total setup
 * duration.
 */
export function recordSetupSteps(
  session: Session,
  entries = session.deeds(),
): {
  readonly steps: readonly ScriptStepInput[];
  readonly lasts: string;
} {
  const { world } = session.frame();
  const lengthMs = session.level.past?.lengthMs ?? 0;
  const setupCommands = world.events.filter(({ type, at }) => type === 'command.accepted' && at < 0);
  let before: number = setupCommands.at(-1)?.at ?? -lengthMs;
  const steps = entries.map(({ at, command }) => {
    const step = {
      ...toWaitField(at - before),
      patience: STEP_TIMEOUT,
      do: command as unknown as ScriptStepInput['do'],
    };
    before = at;
    return step;
  });
  const minutes = Math.ceil((lengthMs + world.now) / 60_000) + MARGIN_MINUTES;
  return { steps, lasts: msToDuration(minutes * 60_000) };
}

/** Extra time added to the recorded setup duration, because the last job can take longer on other seeds. */
const MARGIN_MINUTES = 15;

function toWaitField(ms: number): { readonly wait?: string } {
  return ms <= 0 ? {} : { wait: msToDuration(Math.ceil(ms / 1000) * 1000) };
}

/** Returns the most recent fault that occurred at or before `at`. */
function findLatestFault(world: World, at: number) {
  return rows(world, 'fault')
    .filter(({ strikesAt, hit }) => hit !== null && strikesAt !== null && strikesAt <= at)
    .toSorted((a, b) => Number(a.strikesAt) - Number(b.strikesAt))
    .at(-1);
}

const latestFaultTime = (world: World, at: number): number =>
  Number(findLatestFault(world, at)?.strikesAt ?? 0);

/**
 * Replaces seed-dependent device names with `{hit}` and `{survivor}`. Returns the same object if nothing
 * changes.
 */
function withPlaceholders(command: Command, world: World, at: number): Command {
  const hit = findLatestFault(world, at)?.hit;
  if (hit === undefined || hit === null) return command;
  const others = listClusterNodes(world).filter(({ name }) => name !== hit);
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
