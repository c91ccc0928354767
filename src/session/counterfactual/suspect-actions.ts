import {
  type CommandType,
  type DowntimeCauseRow,
  isCommandAllowedForActor,
  isIncidentCommand,
  listDowntimeRows,
} from '#domain';
import { serializeCanonical } from '#kernel';
import { createSession } from '../create-session.ts';
import { canStartLevel } from '../initial-world.ts';
import { runScript } from '../play-script.ts';
import type { Session } from '../session-types.ts';
import { listTestsCoveredByPar } from '../unavoidable-loss.ts';
import { listRequiredDismounts } from './database-actions.ts';
import { type LogEntry, listAcceptedEntries } from './replay-without.ts';

/** The maximum number of actions to analyze, because each needs replays. */
const MAX_ANALYZED_ACTIONS = 16;
/** A reference solution step is suspect only if it caused this many times its downtime in that solution. */
const REFERENCE_TOLERANCE = 2;

/** The commands with which an administrator tests failover. */
const testCommands: readonly CommandType[] = ['moveGroup', 'stopClusterService', 'failResource'];

/** Returns the downtime, in user-milliseconds, that the ledger attributes to a command. */
export function directLoss(rows: readonly DowntimeCauseRow[], { seq, at }: LogEntry): number {
  return rows
    .filter(({ cause, fromMs }) => cause.kind === 'command' && cause.seq === seq && fromMs >= at)
    .reduce((sum, { userMs }) => sum + userMs, 0);
}

/** Returns the accepted commands of the trainee or a script. Faults and report entries are excluded. */
export function listOwnActions(session: Session): readonly LogEntry[] {
  return listAcceptedEntries(session).filter(
    ({ actor, command }) =>
      actor !== 'instructor' &&
      isCommandAllowedForActor('trainee:local', command.type) &&
      !isIncidentCommand(command.type),
  );
}

/** Removes the actions that the reference solution also performs at a comparable cost. */
function withoutReferenceSteps({ level, seed }: Session, actions: readonly Suspect[]): readonly Suspect[] {
  if (actions.length === 0 || !canStartLevel(level, seed)) return actions;
  const reference = createSession({ level, seed });
  runScript(reference, reference.level.reference, level.setup.deadlineMs);
  const rows = listDowntimeRows(reference.frame().world);
  const steps = reference
    .log()
    .map((entry) => ({ key: serializeCanonical(entry.command), loss: directLoss(rows, entry) }));
  return actions.filter(({ entry, loss }) => {
    const key = serializeCanonical(entry.command);
    const index = steps.findIndex((step) => step.key === key && loss <= step.loss * REFERENCE_TOLERANCE);
    if (index >= 0) steps.splice(index, 1);
    return index < 0;
  });
}

interface Suspect {
  readonly entry: LogEntry;
  readonly loss: number;
}

/**
 * Returns the actions that could have added downtime, in log order. If there are too many, it keeps those
 * that started the costliest outages, and then those that came closest before or during an outage.
 */
export function listSuspectActions(session: Session): readonly LogEntry[] {
  const rows = listDowntimeRows(session.frame().world);
  const leadTime = ({ entry: { at } }: Suspect): number =>
    Math.min(...rows.filter(({ toMs }) => toMs > at).map(({ fromMs }) => Math.max(0, fromMs - at)));
  const actions = listOwnActions(session)
    .map((entry) => ({ entry, loss: directLoss(rows, entry) }))
    .filter((action) => Number.isFinite(leadTime(action)));
  if (actions.length === 0) return [];
  const tests = new Set(listTestsCoveredByPar(session).map(({ seq }) => seq));
  const required = new Set(listRequiredDismounts(session).map(({ seq }) => seq));
  return withoutReferenceSteps(session, actions)
    .filter(({ entry }) => !required.has(entry.seq))
    .filter(({ entry }) => !(tests.has(entry.seq) && testCommands.includes(entry.command.type)))
    .toSorted((a, b) => b.loss - a.loss || leadTime(a) - leadTime(b))
    .slice(0, MAX_ANALYZED_ACTIONS)
    .map(({ entry }) => entry)
    .toSorted((a, b) => a.seq - b.seq);
}
