import type { FastifyBaseLogger } from 'fastify';
import {
  applyExamActions,
  type CandidatePaperReview,
  createExamAttempt,
  createSignedExamEvidence,
  type ExamAttempt,
  type ExamEvidence,
  type ExamResult,
  filterAcceptedSubmissions,
  finalizeExamAttempt,
  getCandidateTimeAllowance,
  gradeExam,
  listWithdrawnTasks,
  type ReceivedExamAction,
  type UnverifiedLabDecision,
  unmaskAnswer,
} from '#exam';
import { hashOf } from '#kernel';
import { getTitlesByLanguage } from '../classes/new-class.ts';
import { HttpError } from '../http/requests.ts';
import { newVerificationCode } from '../secrets.ts';
import type { VerifierProcess } from '../verifier/verifier-process.ts';
import type { ExamSessionContent } from './exam-content.ts';
import { ARCHIVED_RESULT_VERSION, type CandidateRecord, type ResultRecord } from './exam-store.ts';
import { type ExamSeat, type HostedExamService, hasFinished } from './hosted-exam-service.ts';
import type { SigningKey } from './signing.ts';
import { verifyLabs } from './verify-labs.ts';

export interface GradingOutcome {
  /** The latest signed result, or null if there is none yet. */
  readonly result: ResultRecord | null;
  /** Labs that could not be verified and await the instructor's decision. */
  readonly unverified: readonly string[];
  /** Present if late work is stored that the instructor has neither accepted nor declined. */
  readonly lateWork?: 'undecided' | 'waiting' | undefined;
  /** Whether the candidate's browser has been silent since before the deadline, so that it may have more work. */
  readonly isCutOff?: boolean;
}

/** The inputs to a candidate's result. */
interface Submission extends Pick<GradingOutcome, 'lateWork' | 'isCutOff'> {
  readonly title: string;
  readonly candidate: CandidateRecord;
  readonly time: { readonly begunAt: number; readonly endsAt: number; readonly extraMinutes: number };
  readonly acts: readonly ReceivedExamAction[];
  readonly withdrawn: readonly string[];
  readonly decisions: ReadonlyMap<string, UnverifiedLabDecision>;
  /** A hash of the inputs that can change. It is stored with each result, so do not change its formula. */
  readonly basis: string;
}

/** Grades and signs finished exams. A stored result stays valid until one of its inputs changes. */
export class ExamGrader {
  private readonly exams: HostedExamService;
  private readonly verifier: VerifierProcess;
  private readonly key: SigningKey;
  private readonly log: FastifyBaseLogger;
  private readonly pending = new Map<string, Promise<GradingOutcome>>();
  /** Failed verifications by seat, so that polling does not replay them again. */
  private readonly failures = new Map<
    string,
    { readonly basis: string; readonly unverified: readonly string[] }
  >();

  constructor(exams: HostedExamService, verifier: VerifierProcess, key: SigningKey, log: FastifyBaseLogger) {
    this.exams = exams;
    this.verifier = verifier;
    this.key = key;
    this.log = log;
  }

  gradingOf(seat: ExamSeat): Promise<GradingOutcome> {
    const grading = this.pending.get(seat.id) ?? this.grade(seat).finally(() => this.pending.delete(seat.id));
    this.pending.set(seat.id, grading);
    return grading;
  }

  /** Returns the graded tasks for statistics. There are none while a late submission could still replace them. */
  async listSettledTasks(seat: ExamSeat): Promise<ExamAttempt['tasks']> {
    const { result, lateWork } = await this.gradingOf(seat);
    return result === null || lateWork === 'waiting' ? [] : result.evidence.sitting.tasks;
  }

  /** Returns the signed result, grading the exam if needed. Throws a 409 error if there is no result yet. */
  async requireResult(seat: ExamSeat): Promise<ResultRecord> {
    const { result, unverified } = await this.gradingOf(seat);
    if (result === null) throw new HttpError(409, unverified.length > 0 ? 'labUnverified' : 'noResult');
    return result;
  }

  /** Returns a candidate's work for the instructor. Without a signed result, the labs are replayed now. */
  async reviewPaper(seat: ExamSeat): Promise<CandidatePaperReview> {
    const { result } = await this.gradingOf(seat);
    const { content: paper, now } = await this.exams.getProgress(seat);
    const describe = (sitting: ExamAttempt, saves: ExamEvidence['rooms'], grades: ExamResult['rooms']) => ({
      name: seat.name,
      now,
      sitting,
      items: paper.stock.items.filter(({ id }) => sitting.tasks.some((task) => task.id === id)),
      labs: Object.fromEntries(
        Object.entries(grades).map(([id, grade]) => [
          id,
          { titles: getTitlesByLanguage(paper.levels[id]?.texts ?? {}), grade, save: saves[id] },
        ]),
      ),
    });
    if (result !== null) {
      const { sitting, rooms, result: graded } = result.evidence;
      const score = { points: graded.points, isPassed: graded.isPassed };
      return {
        ...describe(sitting, rooms, graded.rooms),
        withdrawn: listWithdrawnTasks(result.evidence),
        score,
      };
    }
    const { sitting, labs, withdrawn } = await this.replayWork(seat);
    const { rooms: grades } = gradeExam(paper.exam, sitting, paper.stock, labs.reports);
    return { ...describe(sitting, labs.saves, grades), withdrawn, score: null };
  }

  /** Returns a candidate's score if they ended the exam now. Null unless they are working. */
  async scoreUnfinished(seat: ExamSeat): Promise<ExamResult | null> {
    if ((await this.exams.store.candidate(seat.id))?.begunAt == null) return null;
    const { content: paper, now } = await this.exams.getProgress(seat);
    if (now.isOver) return null;
    const { sitting, labs, withdrawn } = await this.replayWork(seat);
    return gradeExam(paper.exam, sitting, paper.stock, labs.reports, withdrawn);
  }

  /** Returns the score that a signed result would have if a task were withdrawn. Nothing is stored. */
  async scoreWithout(seat: ExamSeat, { version, evidence }: ResultRecord, task: string): Promise<ExamResult> {
    if (version === ARCHIVED_RESULT_VERSION) return evidence.result;
    const { exam, stock } = await this.exams.getContent(seat.classId);
    const { labs } = await this.replayWork(seat, evidence);
    return gradeExam(exam, evidence.sitting, stock, labs.reports, [...listWithdrawnTasks(evidence), task]);
  }

  /** Reconstructs a candidate's answers and labs. The labs in `previous` are not replayed again. */
  private async replayWork(seat: ExamSeat, previous?: ExamEvidence) {
    const { candidate, content: paper, submissions, now } = await this.exams.getProgress(seat);
    const accepted = <T extends { readonly arrived: number }>(all: readonly T[]) =>
      filterAcceptedSubmissions(all, now.endsAt ?? 0, candidate.countsLate);
    const drawn = createExamAttempt(paper.exam, paper.stock, candidate.seed);
    const sitting = unmaskAttempt(applyExamActions(drawn, accepted(submissions.acts)), paper, candidate);
    const runs = accepted(await this.exams.store.runs(seat.id));
    const labs = await verifyLabs(this.verifier, this.log, { paper, sitting, runs, previous });
    const withdrawn = (await this.exams.store.withdrawn(seat.classId)).map(({ task }) => task);
    return { sitting, labs, withdrawn };
  }

  private async grade(seat: ExamSeat): Promise<GradingOutcome> {
    const submission = await this.submissionOf(seat);
    if (submission === null) return { result: null, unverified: [] };
    const { lateWork, isCutOff = false } = submission;
    return { ...(await this.gradeSubmission(seat, submission)), lateWork, isCutOff };
  }

  private async gradeSubmission(seat: ExamSeat, submission: Submission): Promise<GradingOutcome> {
    const previous = await this.exams.store.result(seat.id);
    if (previous?.version === ARCHIVED_RESULT_VERSION) return { result: previous, unverified: [] };
    const isRenamed = previous?.evidence.version === 2 && previous.evidence.held.candidate !== seat.name;
    if (previous?.basis === submission.basis && !isRenamed)
      return { result: previous, unverified: undecided(omittedLabs(previous.evidence), submission) };
    const failure = this.failures.get(seat.id);
    if (failure?.basis === submission.basis) return { result: previous, unverified: failure.unverified };
    this.failures.delete(seat.id);
    return this.issueResult(seat, submission, previous);
  }

  /** Collects the inputs for grading. Returns null if the candidate has not started or is still working. */
  private async submissionOf(seat: ExamSeat): Promise<Submission | null> {
    const { store } = this.exams;
    const { candidate, settings, content, submissions: arrived, now } = await this.exams.getProgress(seat);
    const { begunAt, extraMinutes, countsLate } = candidate;
    if (begunAt === null || !now.isOver) return null;
    const time = { begunAt, ...getCandidateTimeAllowance({ begunAt, extraMinutes }, content.exam, settings) };
    const acts = filterAcceptedSubmissions(arrived.acts, time.endsAt, countsLate);
    const arrivals = filterAcceptedSubmissions(arrived.arrivals, time.endsAt, countsLate);
    const withdrawn = (await store.withdrawn(seat.classId)).map(({ task }) => task);
    const decisions = await store.labDecisions(seat.id);
    const basis = hashOf([acts.length, arrivals, withdrawn, extraMinutes, countsLate, ...decisions]);
    const { lateWork: state, heard } = candidate;
    const lateWork = now.late > 0 && (state === 'undecided' || state === 'waiting') ? state : undefined;
    const isCutOff = !hasFinished(arrived.acts) && (heard ?? 0) < time.endsAt;
    return { title: settings.title, candidate, time, acts, withdrawn, decisions, basis, lateWork, isCutOff };
  }

  private async issueResult(
    seat: ExamSeat,
    submission: Submission,
    previous: ResultRecord | null,
  ): Promise<GradingOutcome> {
    const { store } = this.exams;
    const { title, time, acts, decisions, basis } = submission;
    const { countsLate } = submission.candidate;
    const { extraMinutes } = time;
    const paper = await this.exams.getContent(seat.classId);
    const drawn = createExamAttempt(paper.exam, paper.stock, submission.candidate.seed);
    const sitting = unmaskAttempt(finalizeExamAttempt(drawn, acts, time), paper, submission.candidate);
    const runs = filterAcceptedSubmissions(await store.runs(seat.id), time.endsAt, countsLate);
    const labs = await verifyLabs(this.verifier, this.log, {
      paper,
      sitting,
      runs,
      previous: previous?.evidence,
    });
    const unverified = undecided(labs.failed, submission);
    if (unverified.length > 0) {
      this.failures.set(seat.id, { basis, unverified });
      return { result: previous, unverified };
    }
    const excluded = labs.failed.filter((lab) => decisions.get(lab) === 'exclude');
    const withdrawn = [...new Set([...submission.withdrawn, ...excluded])];
    const arrived = {
      ...getAnswerArrivalTimes(sitting, acts),
      ...Object.fromEntries(runs.map((run) => [run.room, run.arrived])),
    };
    const content = {
      begunAt: time.begunAt,
      finishedAt: time.begunAt + (sitting.finishedAt ?? 0),
      sitting,
      rooms: labs.saves,
      result: gradeExam(paper.exam, sitting, paper.stock, labs.reports, withdrawn),
      held: { title, candidate: seat.name, extraMinutes, countsLate, withdrawn, arrived },
    };
    const evidence = createSignedExamEvidence(paper.exam, paper.stock, content, (text) =>
      this.key.sign(text),
    );
    const record = { version: (previous?.version ?? 0) + 1, code: newVerificationCode(), basis, evidence };
    await store.addResult({ classId: seat.classId, seat: seat.id }, record, this.exams.now());
    // Read the result back, because another server may have stored its own first.
    return { result: await store.result(seat.id), unverified: [] };
  }
}

const undecided = (labs: readonly string[], { withdrawn, decisions }: Submission): readonly string[] =>
  labs.filter((lab) => !withdrawn.includes(lab) && !decisions.has(lab));

/**
 * Labs that were submitted but are missing from the evidence. Release 8a3d0fce scored them 0 without a
 * warning.
 */
function omittedLabs(evidence: ExamEvidence): readonly string[] {
  const arrived = evidence.version === 2 ? evidence.held.arrived : {};
  return Object.keys(evidence.result.rooms).filter((lab) => lab in arrived && !(lab in evidence.rooms));
}

/** Maps the shuffled option letters in a candidate's answers back to option IDs. */
function unmaskAttempt(
  attempt: ExamAttempt,
  { stock }: ExamSessionContent,
  candidate: CandidateRecord,
): ExamAttempt {
  const tasks = attempt.tasks.map((task) => {
    const item = stock.items.find(({ id }) => id === task.id);
    return task.kind === 'room' || item === undefined
      ? task
      : { ...task, answer: [...unmaskAnswer(item, task.answer, candidate.salt)] };
  });
  return { ...attempt, tasks };
}

/** Returns when the latest answer to each question was received. */
function getAnswerArrivalTimes(
  { tasks }: ExamAttempt,
  acts: readonly ReceivedExamAction[],
): Readonly<Record<string, number>> {
  const arrived: Record<string, number> = {};
  let now = 0;
  for (const { act, arrived: at } of acts) {
    if (act.act === 'goTo' && tasks[act.task] !== undefined) now = act.task;
    const task = tasks[now];
    if (act.act === 'answer' && task?.kind === 'item') arrived[task.id] = at;
  }
  return arrived;
}
