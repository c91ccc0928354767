import { DAY_MS } from '#kernel';
import { type ExamSession, isPretest } from '../classes/class-kinds.ts';
import type { ClassStore } from '../store/class-store.ts';
import type { HostedExamService } from './hosted-exam-service.ts';
import { isAwaitingCandidates, isSecret, listRunningPapers, type Paper } from './running-papers.ts';

/** A standalone session that stays open for longer, as that of an LMS link does, is not an event with an end. */
const LONGEST_EVENT_MS = 31 * DAY_MS;

/**
 * Whether a paper withholds its own review. It opens when nobody can start the paper any longer or the instructor
 * releases it, but never while someone is answering. The review of a pretest never opens.
 */
export async function isOwnReviewHeld(
  store: ClassStore,
  exams: HostedExamService,
  session: ExamSession,
): Promise<boolean> {
  // Each form of a pretest is the posttest of the other half of the class.
  if (isPretest(session)) return true;
  const paper = { session, settings: await exams.settings(session.id) };
  if (!isSecret(paper)) return false;
  return (await isAwaitingCandidates(store, paper, exams.now())) || exams.isAnyoneWorking(session.id);
}

/** These papers stay open for a whole course, so they delay other reviews only while someone is answering. */
const isStanding = ({ session, settings }: Paper): boolean =>
  isPretest(session) || (session.parent === undefined && settings.until - settings.from > LONGEST_EVENT_MS);

/** Lists the other running papers whose keys a session's review could reveal. */
export async function listSharingPapers(
  store: ClassStore,
  exams: HostedExamService,
  { id }: ExamSession,
): Promise<readonly ExamSession[]> {
  const sharing: ExamSession[] = [];
  for (const paper of await listRunningPapers(store, exams)) {
    const other = paper.session;
    if (other.id === id || !isSecret(paper)) continue;
    const [own, theirs] = await Promise.all([exams.getKeyedTasks(id), exams.getKeyedTasks(other.id)]);
    if (![...own].some((task) => theirs.has(task))) continue;
    if (!isStanding(paper) || (await exams.isAnyoneWorking(other.id))) sharing.push(other);
  }
  return sharing;
}
