import {
  type DowntimeCauseRow,
  isCommandAllowedForActor,
  listDowntimeRows,
  listOwnOutages,
  type World,
} from '#domain';
import { eventsSinceRunStart, isIncidentCommand } from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import { sumLoss } from '../scoring/allowances.ts';
import type { Conduct } from '../scoring/assess-run.ts';
import { getReferenceRun } from '../scoring/reference-run.ts';
import { subtract } from '../scoring/subtract.ts';
import type { Session } from '../session-types.ts';
import { listRequiredDismounts } from './database-actions.ts';
import { type LogEntry, listAcceptedEntries } from './replay-without.ts';

/** The maximum number of actions to analyze, because each needs replays. */
const MAX_ANALYZED_ACTIONS = 16;

/** Returns the downtime, in user-milliseconds, that the ledger attributes to a command. */
export function directLoss(rows: readonly DowntimeCauseRow[], { seq, at }: LogEntry): number {
  return sumLoss(
    rows.filter(({ cause, fromMs }) => cause.kind === 'command' && cause.seq === seq && fromMs >= at),
  );
}

/** Returns the accepted commands of the trainee, or of a script that stands in for one. */
export const listOwnCommands = (session: Session): readonly LogEntry[] =>
  listAcceptedEntries(session).filter(
    ({ actor, command }) =>
      actor !== 'instructor' &&
      isCommandAllowedForActor('trainee:local', command.type) &&
      !isIncidentCommand(command.type),
  );

/** Returns the commands that act on the system, which an answer to a proposal does not. */
export const listOwnActions = (session: Session): readonly LogEntry[] =>
  listOwnCommands(session).filter(({ command }) => command.type !== 'answerProposal');

/** A technician's repair can leave work for the trainee, such as a new backup. The call is not the mistake. */
export const isRepairCall = ({ command }: Pick<LogEntry, 'command'>): boolean =>
  command.type === 'callTechnician';

/** Removes the actions that the reference solution also performs. */
function withoutReferenceSteps(session: Session, actions: readonly LogEntry[]): readonly LogEntry[] {
  const steps = getReferenceRun(session)?.commands.map((command) => ({ command })) ?? [];
  return subtract(actions, steps, ({ command }) => serializeCanonical(command));
}

/** Lists the commands that turned a device or the Cluster service on, which restores redundancy. */
const listStarts = ({ events }: World): readonly number[] =>
  eventsSinceRunStart(events).flatMap(({ type, subject, cause }) => {
    const isStart =
      type === 'device.poweredOn' ||
      (type === 'command.accepted' && ['startClusterService', 'startClusterNode'].includes(subject));
    return isStart && cause.kind === 'command' ? cause.seq : [];
  });

/** Whether the run has ended with no more incident downtime than par, so that no action prolonged an incident unduly. */
function isIncidentWithinPar(session: Session): boolean {
  const incident = session.report().assessment?.downtime?.incident;
  return incident !== undefined && incident.userMs <= incident.parUserMs;
}

/**
 * Returns the actions whose cost a replay should measure, most important first: the unsafe acts, the commands that
 * began an avoidable outage, and the others that could have prolonged an incident. The costliest outages and the
 * actions closest to an outage take precedence.
 */
export function listSuspectActions(session: Session, { own, unsafeActs }: Conduct): readonly LogEntry[] {
  const { world } = session.frame();
  const rows = listDowntimeRows(world);
  const leadTime = ({ at }: LogEntry): number =>
    Math.min(...rows.filter(({ toMs }) => toMs > at).map(({ fromMs }) => Math.max(0, fromMs - at)));
  const dismounts = listRequiredDismounts(session).map(({ seq }) => seq);
  const actions = listOwnActions(session).filter(({ seq }) => !dismounts.includes(seq));
  const blamed = [...unsafeActs, ...own.avoidable].flatMap(
    ({ seq }) => actions.find((one) => one.seq === seq) ?? [],
  );
  const judged = listOwnOutages(world).map(({ seq }) => seq);
  const excluded = new Set([...judged, ...listStarts(world)]);
  // The ledger charges an outage to the command that began it, although a later one can have prolonged it.
  const prolongs = ({ at }: LogEntry) =>
    blamed.some((one) => rows.some((row) => directLoss([row], one) > 0 && one.at <= at && at < row.toMs));
  const others = withoutReferenceSteps(
    session,
    isIncidentWithinPar(session) ? actions.filter(prolongs) : actions,
  )
    .filter((entry) => !excluded.has(entry.seq) && Number.isFinite(leadTime(entry)))
    .toSorted((a, b) => leadTime(a) - leadTime(b));
  return [...new Set([...blamed, ...others])].slice(0, MAX_ANALYZED_ACTIONS);
}
