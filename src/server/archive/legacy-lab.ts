import type {
  AttemptResult,
  InstructorCommandBody,
  LegacyActivity,
  LegacyAttempt,
  LogEntry,
  ReportedDeskState,
} from '#classroom';
import { findPlayedLevel } from '#released';

import type { ActivityDefinition } from '../classes/class-kinds.ts';
import type { ClassDraft } from '../classes/new-class.ts';
import { type ActivitySources, draftActivity } from '../course/create-activity.ts';
import { yieldIfBusy } from '../event-loop.ts';
import { newId } from '../secrets.ts';
import { toJson } from '../store/json.ts';
import { readOrReject, requireValid } from './archive-records.ts';
import type { LegacyTarget } from './legacy-target.ts';

/** Rebuilds a lab's level, instructor commands, logs and results, and returns the lab. */
export async function convertLegacyLab(
  sources: ActivitySources,
  activity: LegacyActivity,
  target: LegacyTarget,
): Promise<ClassDraft<ActivityDefinition>> {
  const played = await findLevel(sources, activity);
  const levels = played === null ? sources.levels : { ids: () => [], load: () => played };
  return readOrReject(async () => {
    const draft = draftActivity({ ...sources, levels }, target.course, activity.planned);
    requireValid(draft.definition.kind === 'lab' && draft.level !== undefined);
    target.add('levels', draft.level);
    const commands = [...(draft.commands ?? [])];
    for (const { trainee, seed, attempts } of activity.runs) {
      const seat = target.seatOf(trainee, seed);
      for (const [index, attempt] of attempts.entries()) {
        addAttempt(target, seat, attempt, attempts[index + 1]?.attempt);
        addInstructorCommands(commands, seat, attempt.run.entries);
      }
      await yieldIfBusy();
    }
    const given = sources.exams.now();
    for (const [index, command] of commands.entries())
      target.add('orders', {
        class: target.classId,
        n: index + 1,
        id: command.id,
        given,
        body: toJson(command),
      });
    // Without a rules version, the lab accepts runs from earlier releases.
    const { simVersion: _, ...definition } = draft.definition;
    return { ...draft, definition, commands };
  });
}

/** Returns the level with all its variants, as it was played. Returns null if nobody has played the lab. */
async function findLevel({ levels }: ActivitySources, { played, runs }: LegacyActivity) {
  const run = runs[0]?.attempts[0]?.run;
  if (played === undefined || run === undefined) return null;
  const { level } = played;
  const identity = { levelId: level.id, levelHash: level.hash, seed: played.seed, level };
  return (await findPlayedLevel(levels.load(level.id), identity, run)) ?? level;
}

/** @param next the number of the seat's following attempt, if there is one */
function addAttempt(
  { classId, add }: LegacyTarget,
  seat: string,
  legacy: LegacyAttempt,
  next?: number,
): void {
  const { attempt, hints, endedAt } = legacy;
  const { entries, ...end } = legacy.run;
  const ofSeat = { seat, class: classId };
  const state: ReportedDeskState = {
    ...end,
    attempt,
    seq: entries.length,
    have: 0,
    hints,
    heard: endedAt ?? 0,
    acted: endedAt ?? 0,
    isHandRaised: false,
    isLent: false,
    isAsked: false,
    ...(next === undefined && endedAt !== undefined && { isFinished: true, finished: endedAt }),
  };
  if (next === undefined) add('states', { ...ofSeat, body: toJson(state) });
  else add('past_states', { ...ofSeat, next, body: toJson(state) });
  // Grading version 2 takes an unfinished run from a checkpoint, as it does after an upgrade.
  if (next === undefined) add('checkpoints', { ...ofSeat, heard: 0, body: toJson(state) });
  if (entries.length > 0)
    add('pieces', { ...ofSeat, attempt, first: 1, last: entries.length, entries: toJson(entries) });
  const result = toResult(legacy);
  if (result !== null) add('attempt_results', { ...ofSeat, attempt, body: toJson(result) });
}

function toResult({ attempt, run, hints, endedAt, result }: LegacyAttempt): AttemptResult | null {
  if (result === undefined || endedAt === undefined) return null;
  const { report } = result;
  return {
    row: result.progress,
    doubt: null,
    score: { points: result.points, medal: report?.medal ?? 'none' },
    faults: run.entries.filter(
      ({ actor, command }) => actor === 'instructor' && command.type === 'injectFault',
    ).length,
    attempt,
    simVersion: run.simVersion,
    hints,
    endedAt,
  };
}

/** A log verifies only if the instructor's commands in it exist. They are canceled, so they never run again. */
function addInstructorCommands(
  commands: InstructorCommandBody[],
  seat: string,
  log: readonly LogEntry[],
): void {
  for (const { actor, at, command } of log) {
    if (actor !== 'instructor') continue;
    const n = commands.push({ id: newId(), to: [seat], at, do: command });
    commands.push({ id: newId(), to: [seat], at: null, withdraw: n });
  }
}
