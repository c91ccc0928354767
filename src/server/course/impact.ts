import {
  adjustPolicy,
  type ChangeImpact,
  type CourseActivity,
  compareStandings,
  type Gradebook,
  type GradebookRow,
  getGradingOutlook,
  type Interruption,
  OFFLINE_AFTER_MS,
  type ProposedChange,
  type ReportedDeskState,
  type Standing,
  type TraineeImpact,
} from '#classroom';
import type { Activity, AnyClass } from '../class-kinds.ts';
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
  /** The seats whose run is in its wrap-up. It is read only if the change starts an activity. */
  readonly wrappingUp: ReadonlySet<string>;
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
  const isStart = Object.values(change.activities ?? {}).some(({ state }) => state === 'current');
  const wrappingUp = new Set(isStart ? await listSeatsInWrapUp(services, before, runs) : []);
  const context = { change, runs, wrappingUp, now: services.exams.now() + 1 };
  const changedRows = new Map(after.rows.map((row) => [row.id, row]));
  const trainees = await mapInSlices(before.rows, (row): TraineeImpact => {
    const from = { activities: before.activities, row };
    const to = { activities: after.activities, row: changedRows.get(row.id) ?? row };
    const interruptions = before.activities.flatMap((activity, index) => {
      const kind = findInterruption(context, { activity, row, index }, to);
      return kind === null ? [] : { activity: activity.id, kind };
    });
    return { id: row.id, name: row.name, ...compareStandings(from, to), interruptions };
  });
  return {
    activities: before.activities,
    trainees: trainees.filter(
      ({ total, grades, interruptions }) =>
        total.from !== total.to || grades.length + interruptions.length > 0,
    ),
  };
}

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
  run !== undefined && Date.now() - run.heard <= OFFLINE_AFTER_MS;

async function listSeatsInWrapUp(
  { overview }: ServerServices,
  { activities, rows }: Gradebook,
  runs: ImpactContext['runs'],
) {
  const labs = activities.filter((_, index) =>
    rows.some(({ cells }) => isConnected(runs.get(cells[index]?.seat ?? ''))),
  );
  const desks = await Promise.all(labs.map(({ id }) => overview.desks(id)));
  return desks.flat().flatMap(({ id, row }) => (row?.isWrappingUp || row?.isHandingOver ? id : []));
}

interface Work {
  readonly activity: CourseActivity;
  readonly row: GradebookRow;
  readonly index: number;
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
