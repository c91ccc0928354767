import {
  type Command,
  listOwnOutages,
  listUnrepairedFaults,
  listUnsafeActs,
  listWeaknesses,
  type PortId,
  type World,
} from '#domain';
import {
  eventsSinceRunStart,
  listCurrentRiskReasons,
  listMailLosses,
  listUndoneObjectiveIds,
  listUnfixedCauses,
  lostUserMs,
  portLinkState,
} from '#domain/selectors';
import { ms, serializeCanonical } from '#kernel';
import { haveSameObject } from '../guides/guides.ts';
import { listMetObjectives } from '../help/milestones.ts';
import { getReferenceRun } from '../scoring/reference-run.ts';
import { getOutcome } from '../scoring/score-run.ts';
import type { Session } from '../session-types.ts';
import type { Mistake, NeedlessChange, TimedCommand } from './counterfactual-types.ts';
import { type LogEntry, replayWithout } from './replay-without.ts';
import { listOwnActions } from './suspect-actions.ts';
import { WorkBudget } from './work-budget.ts';

/** The maximum number of changes to analyze, because each needs a replay. */
const MAX_ANALYZED_CHANGES = 8;

const describeResult = (world: World): string =>
  serializeCanonical([
    lostUserMs(world),
    world.goal.objectives.flatMap(({ metAt }) => metAt ?? []),
    listUnfixedCauses(world).map(({ id }) => id),
    listUnrepairedFaults(world).map(({ id }) => id),
    listCurrentRiskReasons(world),
    listWeaknesses(world),
    listUndoneObjectiveIds(world),
    listUnsafeActs(world).map(({ seq }) => seq),
    listMailLosses(world),
  ]);

/**
 * Validation, copies, backups, setting a database aside and starting the Cluster service with `/fixquorum` to look
 * at the quorum disk are good practice, even if they turn out not to be needed.
 */
const isPrecaution = (command: Command): boolean =>
  command.type === 'validateCluster' ||
  (command.type === 'startClusterService' && /fixquorum/i.test(command.switches ?? '')) ||
  command.type === 'backUpNode' ||
  command.type === 'backUpStores' ||
  (command.type === 'moveDataFile' && /\.(edb|stm)$/i.test(command.path)) ||
  ('copy' in command && command.copy === true);

/** Unplugging a cable that has no link is the first step of testing it in another port. */
const isLinkTest = (session: Session, { command, at }: LogEntry): boolean =>
  command.type === 'disconnectCable' &&
  at > 0 &&
  portLinkState(session.worldAt(ms(at - 1)), command.port as PortId) === 'down';

/** With the clock stopped, a replay meets an objective at the same time, although it had to wait for this command. */
function meetsObjective(session: Session, entry: LogEntry): boolean {
  if (session.frame().world.goal.objectives.every(({ metAt }) => metAt !== entry.at)) return false;
  const index = session.log().indexOf(entry);
  const countMet = (logLength: number) => listMetObjectives(session.worldAt(entry.at, logLength)).length;
  return countMet(index + 1) > countMet(index);
}

/** A change and its reversal are one item (F2), because the reversal alone was needed. */
function groupByObject(entries: readonly LogEntry[]): readonly NeedlessChange[] {
  const groups: [TimedCommand, ...TimedCommand[]][] = [];
  for (const { command, at } of entries) {
    const group = groups.find(([first]) => haveSameObject(first.command, command));
    if (group === undefined) groups.push([{ command, at }]);
    else group.push({ command, at });
  }
  return groups.map(([first, ...together]) => (together.length === 0 ? first : { ...first, together }));
}

/**
 * Lists the changes in a completed case that fixed nothing and harmed nothing: without all of them, a replay has
 * the same downtime, meets the objectives at the same times and ends with the same problems.
 */
export function findNeedlessChanges(
  session: Session,
  mistakes: readonly Mistake[],
  budget = new WorkBudget(),
): readonly NeedlessChange[] {
  const { world } = session.frame();
  if (world.goal.incident === undefined || getOutcome(session) !== 'won') return [];
  const solution = new Set(getReferenceRun(session)?.commands.map((command) => serializeCanonical(command)));
  const reported = mistakes.flatMap((one) => [one, ...(one.together ?? [])]).map(({ command }) => command);
  const repairs = eventsSinceRunStart(world.events).flatMap(({ type, cause }) =>
    type === 'fault.healed' && cause.kind === 'command' ? cause.seq : [],
  );
  const effective = [...listOwnOutages(world).map(({ seq }) => seq), ...repairs];
  const decisive = listOwnActions(session).filter((entry) => meetsObjective(session, entry));
  const isReversed = ({ seq, command }: LogEntry) =>
    command.type === 'disconnectCable' &&
    decisive.some(
      (one) =>
        one.seq > seq &&
        one.command.type === 'connectCable' &&
        [one.command.from, one.command.to].includes(command.port),
    );
  const candidates = listOwnActions(session)
    .filter((entry) => !decisive.includes(entry) && !isReversed(entry))
    .filter(({ seq, command }) => !effective.includes(seq) && !isPrecaution(command))
    .filter((entry) => !isLinkTest(session, entry))
    .filter(({ command }) => !solution.has(serializeCanonical(command)) && !reported.includes(command));
  const isSameWithout = (omitted: readonly LogEntry[]): boolean => {
    const replay = replayWithout(session, omitted, budget);
    return replay.isComplete && describeResult(replay.world) === describeResult(world);
  };
  const selectNeedless = (entries: readonly LogEntry[]): readonly LogEntry[] => {
    const found: LogEntry[] = [];
    for (const entry of entries) if (isSameWithout([...found, entry])) found.push(entry);
    return found;
  };
  const needless = selectNeedless(candidates.slice(0, MAX_ANALYZED_CHANGES));
  // If either of two similar actions would have sufficed, such as two moves of logs, both are part of the repair.
  const hasSubstitute = ({ command }: LogEntry): boolean =>
    listOwnActions(session)
      .filter((other) => other.command.type === command.type && !needless.includes(other))
      .slice(0, MAX_ANALYZED_CHANGES)
      .some((other) => isSameWithout([other]));
  const rest = needless.filter((entry) => !hasSubstitute(entry));
  // Without all of those replays, a part of the repair could be reported as needless.
  if (budget.isExhausted()) return [];
  // A change may have been needless only together with one that is no longer listed.
  return groupByObject(rest.length < needless.length ? selectNeedless(rest) : rest);
}
