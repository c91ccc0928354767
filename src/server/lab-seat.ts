import { adjustOptions, adjustPolicy, getGradingOutlook } from '#classroom';
import { simVersion } from '#domain';
import { mergeAnswerKeys } from '#session';
import { toSeatRecord } from './class-format.ts';
import { isSlowToVerify, type Lab, type SeatIn } from './class-kinds.ts';
import { listActivitySeats } from './course/activity-seats.ts';
import { readLabRecords } from './course/lab-records.ts';
import { waitForDesigns } from './design-wait.ts';
import { listRemovedAnswers } from './history/removed-answers.ts';
import type { ServerServices } from './services.ts';
import { readSeatLevel } from './store/seat-levels.ts';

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

async function getOutlook(services: ServerServices, seat: string, lab: Lab) {
  const { parent, grading = {} } = lab;
  const reading = parent && readLabRecords(services, 'seat', seat);
  const records = await (reading && isSlowToVerify(lab) ? waitForDesigns(reading) : reading);
  // The number of attempts that are left is unknown while a design or a year is being verified.
  const policy = records === null ? { ...grading, attemptLimit: undefined } : grading;
  return getGradingOutlook(records?.get(seat)?.attempts ?? [], policy, services.exams.now());
}

/** Returns whether the current attempt can be graded, how many attempts are left, and the rule. */
export async function getSeatOutlook(services: ServerServices, seat: SeatIn<Lab>) {
  const lab = await personalize(services, seat);
  return { ...(await getOutlook(services, seat.id, lab)), rule: lab.grading?.rule };
}

/** Returns everything that a browser needs to continue a trainee's lab, and whether the attempt can be graded. */
export async function openLabSeat(services: ServerServices, seat: SeatIn<Lab>) {
  const { store } = services;
  const lab = await personalize(services, seat);
  const state = await store.state(seat.id);
  const run =
    state === null ? { simVersion, entries: [], now: 0, hash: null } : await store.run(seat.id, state);
  const { attempt = 1, round, seedRound, hasSeenAnswer, seenAnswers } = state ?? {};
  return {
    seat: toSeatRecord({ ...seat, class: lab }),
    level: await readSeatLevel(store, seat),
    kept: { attempt, seq: run.entries.length },
    round,
    seedRound,
    hasSeenAnswer,
    seenAnswers: mergeAnswerKeys(seenAnswers, await listRemovedAnswers(store, seat)),
    ...run,
    ...(await getOutlook(services, seat.id, lab)),
  };
}
