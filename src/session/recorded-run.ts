import { type DomainEvent, simVersion } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import type { RecordedRun, RunSegment, RunStateAtMigration, SaveFile, Session } from './session-types.ts';

/**
 * The oldest rules under which classes, exams and SCORM packages recorded runs. Their logs may lack a
 * version.
 */
export const FIRST_RECORDED_RULES_VERSION = 10;

type RunSource = Pick<SaveFile, 'base' | 'log' | 'at' | 'hash' | 'simVersion'>;

function joinLogs({ base, log }: Pick<RunSource, 'base' | 'log'>): RecordedRun['entries'] {
  const before = base?.history?.entries;
  if (before === undefined) return log;
  // Up to rules version 12, the numbering restarted after a migration.
  return [...before, ...log.map((entry, index) => ({ ...entry, seq: before.length + index + 1 }))];
}

/**
 * Counts the commands that a run logged before its latest migration. The session's log continues their
 * numbering, because the world still refers to them by `seq`.
 */
export function countEarlierCommands(base: RunStateAtMigration | null): number {
  if (base === null) return 0;
  const isLogged = ({ type }: DomainEvent) => type === 'command.accepted' || type === 'command.refused';
  return base.history?.entries.length ?? eventsSinceRunStart(base.world.events).filter(isLogged).length;
}

/** The session's log, preceded by the entries made under earlier rules. */
export const fullLog = (session: Session): RecordedRun['entries'] =>
  joinLogs({ base: session.base, log: session.log() });

/** Returns the command with this number, even if it was logged under earlier rules. */
export const findLogEntry = (session: Session, seq: number): RecordedRun['entries'][number] | undefined =>
  fullLog(session).find((entry) => entry.seq === seq);

export function listRunSegments({
  earlier = [],
  entries,
  simVersion,
  now,
  hash,
}: RecordedRun): readonly RunSegment[] {
  return [...earlier, { simVersion, seq: entries.length, now, hash }];
}

/** Extracts the recorded run from a save. A migrated run keeps its original record until play continues. */
export function saveToRecordedRun(save: RunSource): RecordedRun {
  const history = save.base?.history;
  if (history !== undefined && save.log.length === 0 && save.at === history.now) return history;
  return {
    simVersion: save.simVersion,
    entries: joinLogs(save),
    now: save.at,
    hash: save.hash,
    ...(history === undefined ? {} : { earlier: listRunSegments(history) }),
  };
}

/** Equivalent to `saveToRecordedRun(session.save())`, without the cost of scoring and sealing a save. */
export function sessionToRecordedRun(session: Session): RecordedRun {
  const at = session.frame().world.now;
  return saveToRecordedRun({ base: session.base, log: session.log(), at, hash: session.hash(), simVersion });
}

/** Truncates a run to its first `count` entries. */
export function truncateRun(run: RecordedRun, count: number): RecordedRun {
  if (count >= run.entries.length) return run;
  const entries = run.entries.slice(0, count);
  const earlier = run.earlier?.filter(({ seq }) => seq < count) ?? [];
  return {
    simVersion: run.earlier?.[earlier.length]?.simVersion ?? run.simVersion,
    entries,
    now: entries.at(-1)?.at ?? 0,
    hash: null,
    ...(earlier.length === 0 ? {} : { earlier }),
  };
}
