import { adjustOptions, adjustPolicy, getGradingOutlook, getLevelStorageKey } from '#classroom';
import { simVersion } from '#domain';
import { toSeatRecord } from './class-format.ts';
import type { Lab, SeatIn } from './class-kinds.ts';
import { listActivitySeats } from './course/activity-seats.ts';
import { readLabRecords } from './course/lab-records.ts';
import type { ServerServices } from './services.ts';

/** Returns a lab with the rule of its course and the adjustments for the trainee who has the seat. */
async function personalize(
  { store, courses }: ServerServices,
  { id, class: lab }: SeatIn<Lab>,
): Promise<Lab> {
  const [link] = await listActivitySeats(store.db, 'seat', id);
  if (link === undefined || lab.parent === undefined) return lab;
  const adjustment = await courses.adjustments.current(link.trainee, lab.id);
  const { rule } = await courses.get(lab.parent.courseId);
  return {
    ...lab,
    grading: adjustPolicy({ rule, ...lab.grading }, adjustment),
    ...(lab.options && { options: adjustOptions(lab.options, adjustment) }),
  };
}

/** Returns everything that a browser needs to continue a trainee's lab, and whether the attempt can be graded. */
export async function openLabSeat(services: ServerServices, seat: SeatIn<Lab>) {
  const { store, exams } = services;
  const lab = await personalize(services, seat);
  const state = await store.state(seat.id);
  const run =
    state === null ? { simVersion, entries: [], now: 0, hash: null } : await store.run(seat.id, state);
  const { attempts = [] } =
    (lab.parent && (await readLabRecords(services, 'seat', seat.id)).get(seat.id)) ?? {};
  const { attempt = 1, round, seedRound, hasSeenAnswer } = state ?? {};
  return {
    seat: toSeatRecord({ ...seat, class: lab }),
    level: await store.level(getLevelStorageKey(lab)),
    kept: { attempt, seq: run.entries.length },
    round,
    seedRound,
    hasSeenAnswer,
    ...run,
    ...getGradingOutlook(attempts, lab.grading ?? {}, exams.now()),
  };
}
