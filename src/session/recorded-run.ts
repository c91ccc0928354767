import { simVersion } from '#domain';
import type { RecordedRun, RunSegment, SaveFile, Session } from './session-types.ts';

/**
 * The oldest rules under which classes, exams and SCORM packages recorded runs. Their logs may lack a
 * version.
 */
export const FIRST_RECORDED_RULES_VERSION = 10;

type RunSource = Pick<SaveFile, 'base' | 'log' | 'at' | 'hash' | 'simVersion'>;

function joinLogs({ base, log }: Pick<RunSource, 'base' | 'log'>): RecordedRun['entries'] {
  const before = base?.history?.entries;
  if (before === undefined) return log;
  return [...before, ...log.map((entry) => ({ ...entry, seq: before.length + entry.seq }))];
}

/** The session's log, preceded by the entries made under earlier rules. */
export const fullLog = (session: Session): RecordedRun['entries'] =>
  joinLogs({ base: session.base, log: session.log() });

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

/** Whether the save contains enough history to be replayed from the start of the level. */
export function isReplayableFromStart(save: Pick<RunSource, 'base' | 'simVersion'>): boolean {
  return save.base === null
    ? save.simVersion >= FIRST_RECORDED_RULES_VERSION
    : save.base.history !== undefined;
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
