import { adjustOptions, adjustPolicy, getCutoff, getGradingOutlook } from '#classroom';
import { simVersion } from '#domain';
import { mergeAnswerKeys } from '#session';
import { toSeatRecord } from '../classes/class-format.ts';
import type { Lab, SeatIn } from '../classes/class-kinds.ts';
import { listActivitySeats } from '../course/activity-seats.ts';
import { readLabRecords } from '../course/lab-records.ts';
import { getReportTimeLeft } from '../course/report-deadline.ts';
import { listRemovedAnswers } from '../history/removed-answers.ts';
import type { ServerServices } from '../services.ts';
import { fromJson } from '../store/json.ts';
import { readSeatLevel } from '../store/seat-levels.ts';
import type { Attendance } from '../store/tables.ts';
import { isTeamLab } from '../team/team-seats.ts';
import { findMember, listMembers } from '../team/team-store.ts';
import { hasAttended } from './lab-grades.ts';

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

interface Workplace {
  readonly lab: Lab;
  readonly desk: SeatIn;
  readonly attendance?: Attendance;
}

/** Returns a trainee's lab, and the seat that holds their run. A team has no real-time mode if any member is exempt. */
async function findDesk(services: ServerServices, seat: SeatIn<Lab>): Promise<Workplace> {
  const { store } = services;
  const lab = await personalize(services, seat);
  const member = isTeamLab(lab) ? await findMember(store.db, seat.id) : undefined;
  const desk = member && (await store.seatBy('id', member.team));
  if (!desk) return { lab, desk: seat };
  const attendance = fromJson(member.attendance);
  if (!lab.options?.realTime && !lab.options?.onYourOwn) return { lab, desk, attendance };
  const members = await listMembers(store.db, member);
  const labs = await Promise.all(members.map((one) => personalize(services, { ...seat, id: one.seat })));
  const realTime = labs.every(({ options }) => options?.realTime);
  const onYourOwn = labs.every(({ options }) => options?.onYourOwn);
  return { lab: { ...lab, options: { ...lab.options, realTime, onYourOwn } }, desk, attendance };
}

async function getOutlook(services: ServerServices, seat: SeatIn<Lab>, { lab, desk, attendance }: Workplace) {
  const { parent, grading = {} } = lab;
  // Until the grace period ends, the run is still graded, so its debrief stays sealed.
  const reportMsLeft = await getReportTimeLeft(services, seat, getCutoff(grading));
  if (reportMsLeft !== undefined) return { reportMsLeft };
  const records = parent && (await services.attempts.waitFor(lab, readLabRecords(services, 'seat', desk.id)));
  // The number of attempts that are left is unknown while a design or a year is being verified.
  const policy = records === null ? { ...grading, attemptLimit: undefined } : grading;
  const { attempt = 1, attempts = [] } = records?.get(desk.id) ?? {};
  const own = attempts.filter((one) => hasAttended(attendance, one.attempt));
  return {
    ...getGradingOutlook(own, policy, services.exams.now()),
    ...(!hasAttended(attendance, attempt) && { wasAbsent: true }),
  };
}

/** Returns whether the current attempt can be graded, how many attempts are left, and the rule. */
export async function getSeatOutlook(services: ServerServices, seat: SeatIn<Lab>) {
  const workplace = await findDesk(services, seat);
  return { ...(await getOutlook(services, seat, workplace)), rule: workplace.lab.grading?.rule };
}

/** Returns everything that a browser needs to continue a trainee's lab, and whether the attempt can be graded. */
export async function openLabSeat(services: ServerServices, seat: SeatIn<Lab>) {
  const { store } = services;
  const workplace = await findDesk(services, seat);
  const { lab, desk } = workplace;
  const state = await store.state(desk.id);
  const run =
    state === null ? { simVersion, entries: [], now: 0, hash: null } : await store.run(desk.id, state);
  const { attempt = 1, round, seedRound, hasSeenAnswer, seenAnswers } = state ?? {};
  return {
    seat: toSeatRecord({ ...seat, seed: desk.seed, class: lab }),
    level: await readSeatLevel(store, seat),
    kept: { attempt, seq: run.entries.length },
    round,
    seedRound,
    hasSeenAnswer,
    seenAnswers: mergeAnswerKeys(seenAnswers, await listRemovedAnswers(store, seat)),
    isFinished: state?.isFinished,
    ...run,
    ...(await getOutlook(services, seat, workplace)),
  };
}
