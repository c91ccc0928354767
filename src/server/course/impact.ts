import {
  adjustPolicy,
  type ChangeImpact,
  type CourseActivity,
  compareStandings,
  type Gradebook,
  type GradebookRow,
  getGradingOutlook,
  getLabActivity,
  type InterruptedWork,
  type Interruption,
  isDeskConnected,
  isFinishedAttempt,
  type ProposedChange,
  type ReportedDeskState,
  type Standing,
  type TraineeImpact,
  WAITING_EXTENSION_MS,
} from '#classroom';
import type { Activity, AnyClass } from '../classes/class-kinds.ts';
import { mapInSlices } from '../event-loop.ts';
import type { ServerServices } from '../services.ts';
import { isStarted } from '../store/checkpoints.ts';
import type { AdjustmentHistories } from './adjustment-store.ts';
import { loadActivities } from './course-record.ts';
import { buildGradebook } from './gradebook.ts';
import { previewGradingUpgrade } from './grading-version.ts';

interface ImpactContext {
  readonly change: ProposedChange;
  /** The desks that have a run in progress, by seat ID. */
  readonly runs: ReadonlyMap<string, ReportedDeskState>;
  /** The seats whose run is in its wrap-up, or has only waiting left, if the change starts or closes an activity. */
  readonly wrappingUp: ReadonlySet<string>;
  readonly waiting: ReadonlySet<string>;
  readonly canExtend: boolean;
  /** A wall-clock time just after the change. */
  readonly now: number;
}

/** Builds the gradebook with and without a change, and reports whom the change affects. Nothing is changed. */
export async function previewImpact(
  services: ServerServices,
  record: AnyClass,
  change: ProposedChange,
): Promise<ChangeImpact> {
  const before = await buildGradebook(services, record);
  const after = await buildChangedGradebook(services, record, change);
  const runs = await findRuns(services, before);
  const desks = await listInterruptedDesks(services, before, { change, runs });
  const context = {
    change,
    runs,
    wrappingUp: new Set(desks.flatMap(({ id, row }) => (row?.isWrappingUp || row?.isHandingOver ? id : []))),
    waiting: new Set(await services.overview.waiting(desks.filter(({ id }) => runs.has(id)))),
    canExtend: record.kind === 'course' && !record.isLms,
    now: services.exams.now() + 1,
  };
  const changedRows = new Map(after.rows.map((row) => [row.id, row]));
  const trainees = await mapInSlices(before.rows, (row): TraineeImpact => {
    const from = { activities: before.activities, row };
    const to = { activities: after.activities, row: changedRows.get(row.id) ?? row };
    const interruptions = before.activities.flatMap((activity, index) => {
      const work = { activity, row, index };
      const kind = findInterruption(context, work, to);
      return kind === null ? [] : describeInterruption(context, work, kind);
    });
    const lateWork = listLateWork(from, change);
    return {
      id: row.id,
      name: row.name,
      ...compareStandings(from, to),
      interruptions,
      ...(lateWork.length > 0 && { lateWork }),
    };
  });
  return {
    activities: before.activities,
    trainees: trainees.filter(
      ({ total, grades, interruptions, lateWork = [] }) =>
        total.from !== total.to || grades.length + interruptions.length + lateWork.length > 0,
    ),
  };
}

const listLateWork = ({ activities, row }: Standing, change: ProposedChange) =>
  activities.flatMap(({ id: activity }, index) => {
    const seat = row.cells[index]?.lateWork?.seat;
    return seat !== undefined && change.activities?.[activity]?.state === 'closed' ? { activity, seat } : [];
  });

async function buildChangedGradebook(services: ServerServices, record: AnyClass, change: ProposedChange) {
  const { store, courses } = services;
  const { rule, gradingVersion, activities: updates = {}, removed = [], adjustments = [] } = change;
  const isCourse = record.kind === 'course';
  let activities: readonly Activity[] = await (isCourse && gradingVersion !== undefined
    ? previewGradingUpgrade(store, record)
    : loadActivities(store, record));
  for (const [id, update] of Object.entries(updates))
    activities = await courses.previewUpdate(activities, id, update);
  const storedHistoryOf = await courses.adjustments.read('class', record.id);
  const historyOf: AdjustmentHistories = (trainee, activity) => [
    ...storedHistoryOf(trainee, activity),
    ...adjustments
      .filter((one) => one.trainee === trainee && one.activity === activity)
      .map(({ adjustment }) => ({ ...adjustment, at: services.exams.now(), by: '' })),
  ];
  return buildGradebook(
    services,
    isCourse && rule !== undefined ? { ...record, rule } : record,
    activities.filter(({ id }) => !removed.includes(id)),
    { historyOf, withdrawnTask: change.withdrawnTask },
  );
}

async function findRuns({ store }: ServerServices, { activities }: Gradebook) {
  const runs = new Map<string, ReportedDeskState>();
  for (const { id } of activities.filter(({ kind }) => kind === 'lab'))
    for (const [seat, state] of await store.states(id))
      if (isStarted(state) && !state.isFinished) runs.set(seat, state);
  return runs;
}

// Only an open page follows the instructor, and never out of a quiz or exam.
const isConnected = (run: ReportedDeskState | undefined): boolean =>
  run !== undefined && isDeskConnected(run.heard, Date.now());

/** Verifies the runs in the labs that a change can interrupt, and returns their desks. */
async function listInterruptedDesks(
  { overview }: ServerServices,
  { activities, rows }: Gradebook,
  { change, runs }: Pick<ImpactContext, 'change' | 'runs'>,
) {
  const updates = change.activities ?? {};
  const isStart = Object.values(updates).some(({ state }) => state === 'current');
  const labs = activities.filter(({ id }, index) => {
    const labRuns = rows.flatMap(({ cells }) => runs.get(cells[index]?.seat ?? '') ?? []);
    const isClosing = updates[id]?.state === 'closed' && labRuns.length > 0;
    return isClosing || (isStart && labRuns.some(isConnected));
  });
  // A challenge or a year has neither a wrap-up nor objectives to wait for.
  const timed = labs.filter((lab) => getLabActivity(lab).score === 'downtime');
  return (await Promise.all(timed.map(({ id }) => overview.desks(id)))).flat();
}

interface Work {
  readonly activity: CourseActivity;
  readonly row: GradebookRow;
  readonly index: number;
}

const MINUTE_MS = 60_000;

function describeInterruption(
  { waiting, canExtend, now }: ImpactContext,
  { activity, row, index }: Work,
  kind: Interruption,
): InterruptedWork {
  const { seat = '', attempts = [] } = row.cells[index] ?? {};
  const work = {
    activity: activity.id,
    kind,
    ...(attempts.some(isFinishedAttempt) && { hasFinishedBefore: true as const }),
  };
  if (!waiting.has(seat)) return work;
  if (kind !== 'cutOff' || !canExtend) return { ...work, isOnlyWaiting: true };
  // An adjustment replaces the previous one, and a deadline is a whole minute.
  const { at: _, by: __, ...current } = row.grades[index]?.history?.at(-1) ?? {};
  const extendedUntil = Math.ceil((now + WAITING_EXTENSION_MS) / MINUTE_MS) * MINUTE_MS;
  return { ...work, isOnlyWaiting: true, extension: { seat, adjustment: { ...current, extendedUntil } } };
}

function findInterruption(context: ImpactContext, work: Work, after: Standing): Interruption | null {
  const { change, runs, wrappingUp, now } = context;
  const { activity, row, index } = work;
  const cell = row.cells[index];
  if (cell == null) return null;
  const run = runs.get(cell.seat);
  const isTakingExam = (cell.sittings ?? [cell]).some(({ exam }) => exam === 'running');
  const canBeGraded = ({ grading }: CourseActivity, { grades }: GradebookRow, at: number) =>
    getGradingOutlook(cell.attempts, adjustPolicy(grading, grades[at]?.history?.at(-1)), now).notice ===
    undefined;
  if ((run === undefined && !isTakingExam) || !canBeGraded(activity, row, index)) return null;
  const changedIndex = after.activities.findIndex(({ id }) => id === activity.id);
  const changed = after.activities[changedIndex];
  if (changed === undefined) return 'removed';
  if (after.row.cells[changedIndex]?.reportDueAt !== undefined) return 'report';
  if (!canBeGraded(changed, after.row, changedIndex)) return isTakingExam ? 'submitted' : 'cutOff';
  const startsAnother = Object.entries(change.activities ?? {}).some(
    ([id, { state }]) => state === 'current' && id !== activity.id,
  );
  if (!startsAnother || !isConnected(run)) return null;
  return wrappingUp.has(cell.seat) ? 'movedInWrapUp' : 'moved';
}
