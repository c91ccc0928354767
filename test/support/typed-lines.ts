// Checks that typing a command's lines has the same result as issuing the command.
import { expect } from 'vitest';
import type { Command, Resource, World } from '#domain';
import { findEvsByName, isInternalNetwork, listAllStores, listParameters, rows } from '#domain/selectors';
import { hours, minutes, ms } from '#kernel';
import {
  finishCommand,
  initialShellState,
  planCommandLine,
  renderOutput,
  type ShellState,
  submitPlannedCommand,
  untranslatedFormatter,
} from '#prompt';
import { type CommandLines, findCommandLines, simulateUntil, worldToScriptTarget } from '#session';

type Target = ReturnType<typeof worldToScriptTarget>;

const SETTLE_MS = minutes(12);

/** Removes the objectives, the deadline and the planned faults, so that only the commands change a world. */
export function withoutGoal(world: World): World {
  const goal = { ...world.goal, objectives: [], constraints: [], deadlineMs: world.now + hours(10_000) };
  return {
    ...world,
    goal,
    queue: world.queue.filter((item) => !/fault|deadline/i.test(JSON.stringify(item))),
  };
}

/** Types a line and waits for the prompt. Returns the state of the shell and the output. */
function typeLine(target: Target, start: ShellState, line: string) {
  const printed: string[] = [];
  let at = start;
  let plan: ReturnType<typeof planCommandLine> | null = planCommandLine(target.world(), at, line);
  while (plan !== null) {
    const results = plan.commands.map((one) => submitPlannedCommand(target.world(), one, target.submit));
    const { waitFor } = plan;
    if (waitFor !== null && results.every(({ ok }) => ok))
      simulateUntil(target, target.world().now + (waitFor.timeoutMs ?? hours(48)), () =>
        waitFor.done(target.world()),
      );
    const { output, place } = finishCommand(plan, results, target.world());
    printed.push(...renderOutput([...plan.opening, ...output], untranslatedFormatter));
    at = place;
    plan = plan.next(target.world(), place);
  }
  return { at, printed };
}

/** Returns what the reader of a runbook answers to a program's questions. `isinteg` first asks for the store. */
function listAnswers(world: World, command?: Command): readonly string[] {
  if (command?.type !== 'runDatabaseTool' || !command.tool.endsWith('Tables')) return ['y'];
  const evs = findEvsByName(world, command.server) ?? expect.fail();
  return [String(listAllStores(evs).findIndex(({ store }) => store.name === command.store) + 1), 'y'];
}

/** Types lines into one window, and answers the questions of `adrestore` and the database tools. */
export function typeLines(start: World, { node, lines }: CommandLines, command?: Command) {
  const target = worldToScriptTarget(start);
  const transcript: string[] = [];
  let at = initialShellState(node);
  const type = (line: string) => {
    const result = typeLine(target, at, line);
    transcript.push(`${node}> ${line}`, ...result.printed);
    at = result.at;
  };
  for (const line of lines) {
    type(line);
    if (/^adrestore|\\bin\\(eseutil|isinteg)/.test(line))
      for (const answer of listAnswers(start, command)) if (at.interactive !== undefined) type(answer);
  }
  return { world: target.world(), transcript: transcript.join('\n'), exitCode: at.errorLevel };
}

/** The fields that hold times, histories and serial numbers. */
const INCIDENTAL = /^(id|serial|at|failovers|failures|usage|\w+(At|Since|Until))$/;
/** The lists whose order has no meaning. */
const UNORDERED = ['possibleOwners', 'dependsOn', 'storedProperties'];

/** Leaves out what the wizard's file share has without storing it. */
const isDefaultAccess = (value: unknown): boolean =>
  Object(value).name === 'Security' && String(Object(value).value) === 'Everyone,grant,R';

/** A wizard stores the default values of a resource's parameters, and a command line leaves them out. */
function withDefaults(row: Resource) {
  const defaults = listParameters(row.resourceType).map((one) => [
    one.key,
    'default' in one ? one.default : '',
  ]);
  const parameters = { ...Object.fromEntries(defaults), ...row.parameters };
  return { ...row, parameters, pendingParameters: { ...parameters, ...row.pendingParameters } };
}

/** Returns a world's configuration and states, with names in place of IDs and without times or events. */
export function readConfiguration(world: World): unknown {
  const { job: _jobs, fault: _faults, ...entities } = world.entities;
  const named = [entities.group, entities.resource, entities.network, entities.evs].flatMap((table) =>
    Object.values<{ readonly id: string; readonly name: string }>(table),
  );
  const names = new Map(named.map(({ id, name }) => [id, `${id.split(':')[0]} ${name}`]));
  const rename = (text: string) =>
    text.replaceAll(/\b(?:grp|res|net|evs):\d+/g, (id) => names.get(id) ?? 'deleted');
  const normalize = (value: unknown, key = ''): unknown => {
    if (typeof value === 'string') return rename(value);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) {
      const items = value.filter((item) => !isDefaultAccess(item)).map((item) => normalize(item));
      return UNORDERED.includes(key) ? items.map((item) => JSON.stringify(item)).toSorted() : items;
    }
    const entries = Object.entries(value)
      .filter(([name]) => !INCIDENTAL.test(name))
      .map(([name, field]) => [rename(name), normalize(field, name)] as const);
    // An absent field means false or empty.
    return Object.fromEntries(
      entries.filter(([, field]) => !/^(undefined|false|\[]|\{})$/.test(`${JSON.stringify(field)}`)),
    );
  };
  const isInternal = (id: keyof typeof entities.network) =>
    isInternalNetwork(entities.network[id] ?? expect.fail());
  const cluster = world.cluster && {
    ...world.cluster,
    networkPriority: world.cluster.networkPriority.filter(isInternal),
  };
  const { directory, nlb, surroundings, charts } = world;
  const resource = Object.fromEntries(rows(world, 'resource').map((row) => [row.id, withDefaults(row)]));
  return normalize({ entities: { ...entities, resource }, cluster, directory, nlb, surroundings, charts });
}

function settle(world: World, untilMs: number): World {
  const target = worldToScriptTarget(world);
  target.advanceTo(ms(untilMs));
  return target.world();
}

/** Lets two worlds run until the same time, and expects the same configuration. Returns the first one. */
export function expectSameConfiguration(issued: World, typed: World, message?: string): World {
  const untilMs = Math.max(issued.now, typed.now) + SETTLE_MS;
  const settled = settle(issued, untilMs);
  expect([settled, typed].map(({ goal }) => goal.outcome)).toEqual(['running', 'running']);
  expect.soft(readConfiguration(settle(typed, untilMs)), message).toEqual(readConfiguration(settled));
  return settled;
}

/** Issues a command in one copy of a world and types its lines, if any, in another. Returns the first copy. */
export function expectLinesToMatch(
  world: World,
  command: Command,
): { world: World; typed: CommandLines | null } {
  const direct = worldToScriptTarget(world);
  const verdict = direct.submit(command);
  expect(verdict.ok, JSON.stringify({ command, verdict })).toBe(true);
  const typed = findCommandLines(world, command);
  if (typed === null) return { world: settle(direct.world(), world.now + SETTLE_MS), typed };
  const result = typeLines(world, typed, command);
  return { world: expectSameConfiguration(direct.world(), result.world, result.transcript), typed };
}
