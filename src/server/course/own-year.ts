import { getLevelStorageKey, getRoundSeed } from '#classroom';
import type { CompiledLevel } from '#levels';
import { FIRST_RECORDED_RULES_VERSION } from '#session';
import { type Course, isLabSeat, type Lab, type SeatIn } from '../classes/class-kinds.ts';
import { HttpError } from '../http/requests.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { OwnYearResult } from '../verifier/build-own-year.ts';
import type { VerifierProcess } from '../verifier/verifier-process.ts';
import { listActivitySeats } from './activity-seats.ts';

/** Returns the trainee's latest finished attempt at a level in their course. */
async function findLatestSubmission(store: ClassStore, trainee: string, levelId: string | undefined) {
  const submissions = [];
  for (const link of await listActivitySeats(store.db, 'trainee', trainee)) {
    const seat = await store.seatBy('id', link.seat);
    if (!isLabSeat(seat) || seat.class.levelId !== levelId) continue;
    const current = await store.state(seat.id);
    const states =
      current === null ? [] : [...(await store.pastStates(seat.id, 1, current.attempt)), current];
    const state = states.findLast(({ isFinished, hash }) => isFinished && hash !== null);
    if (state !== undefined) submissions.push({ seat, state, at: state.finished ?? state.heard });
  }
  return submissions.toSorted((a, b) => a.at - b.at).at(-1);
}

/** Builds a year from the design that a trainee last submitted in its challenge, or rejects the request. */
export async function buildTraineeYear(
  store: ClassStore,
  process: VerifierProcess,
  trainee: SeatIn<Course>,
  lab: Lab,
): Promise<CompiledLevel> {
  const submission = await findLatestSubmission(store, trainee.id, lab.year?.challengeId);
  if (submission === undefined) throw new HttpError(409, 'noOwnDesign');
  const { seat, state } = submission;
  const level = await store.level(getLevelStorageKey(seat.class));
  // Everyone gets the target and the events of the lab's own level.
  const yearPlan = (await store.level(getLevelStorageKey(lab)))?.setup.year;
  if (level === null || yearPlan === undefined) throw new HttpError(404, 'noLevel', lab.levelId);
  const orders = await store.commandsAfter(seat.classId, 0);
  const built = await process.request<OwnYearResult>({
    t: 'ownYear',
    level,
    yearPlan,
    seed: getRoundSeed(seat.seed, state),
    orders: orders.filter(({ to }) => to === 'all' || to.includes(seat.id)),
    oldestRules: seat.class.simVersion ?? FIRST_RECORDED_RULES_VERSION,
    run: await store.run(seat.id, state),
  });
  if (!built.ok) throw new HttpError(409, built.error);
  return built.value;
}
