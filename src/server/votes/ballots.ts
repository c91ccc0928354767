import type { Ballot, Vote } from '#classroom';
import type { Course, SeatIn } from '../classes/class-kinds.ts';
import { HttpError } from '../http/requests.ts';
import type { ServerServices } from '../services.ts';
import { findChoice, findOpenPoll, storeVote } from './vote-store.ts';

/** Returns a trainee's ballot if a poll is open and they are not taking a quiz or exam. */
export async function findBallot(
  { store, courses, exams }: ServerServices,
  trainee: SeatIn<Course>,
): Promise<Ballot | undefined> {
  const poll = await findOpenPoll(store.db, trainee.classId, exams.now());
  if (poll === null || (await courses.roster.isTakingExam(trainee.id))) return undefined;
  return { module: poll.module, screen: poll.screen, choice: await findChoice(store.db, trainee.id, poll) };
}

/** Stores a vote in the open poll, or throws the reason for rejecting it. */
export async function castVote(
  { store, courses, exams }: ServerServices,
  trainee: SeatIn<Course>,
  vote: Vote,
): Promise<void> {
  if (await courses.roster.isTakingExam(trainee.id)) throw new HttpError(409, 'examInProgress');
  const poll = await findOpenPoll(store.db, trainee.classId, exams.now());
  if (poll?.module !== vote.module || poll.screen !== vote.screen) throw new HttpError(409, 'pollClosed');
  if (!poll.options.includes(vote.choice)) throw new HttpError(400, 'malformed', 'choice: Unknown option');
  await storeVote(store.db, trainee.id, vote);
}
