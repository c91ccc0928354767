import { z } from 'zod/mini';
import type {
  AnswerKeyValidation,
  CandidateExamStatus,
  CandidatePaperReview,
  Exam,
  ExamAttempt,
  ExamQuestion,
  ExamSessionOverview,
  HostableExam,
  IssuedCertificate,
  QuestionAnalysis,
} from '#exam';
import { titlesSchema } from '../../../platform/api/response-schemas.ts';
import type { ResponseSchema } from '../../../platform/api/use-api-query.ts';

const [text, number, flag] = [z.string(), z.number(), z.boolean()];
const optionalTime = z.nullable(number);

const examShape = { id: text, minutes: number, text: z.record(text, z.object({ title: text, lead: text })) };

const examSchema: ResponseSchema<Exam> = z.object({
  ...examShape,
  pass: number,
  attempts: z.object({ count: number, waitHours: number }),
  saveAndReturn: flag,
  roomWorth: number,
  tasks: z.array(z.object({ objective: text, rooms: number, items: number })),
});

const statusSchema: ResponseSchema<CandidateExamStatus> = z.object({
  clock: number,
  extraMinutes: number,
  begunAt: optionalTime,
  endsAt: optionalTime,
  isOver: flag,
  kept: number,
  late: number,
});

const textsById = z.record(text, text);

const questionSchema: ResponseSchema<ExamQuestion> = z.object({
  id: text,
  kind: z.enum(['single', 'multiple', 'sequence', 'match', 'hotArea']),
  objective: text,
  options: z.array(z.object({ id: text, isRight: flag })),
  text: z.record(text, z.object({ question: text, options: textsById, why: textsById })),
});

const taskShape = { id: text, objective: text, isFlagged: flag };

const attemptSchema: ResponseSchema<ExamAttempt> = z.object({
  exam: text,
  seed: number,
  now: number,
  finishedAt: optionalTime,
  tasks: z.array(
    z.union([
      z.object({ ...taskShape, kind: z.literal('item'), answer: z.array(text), at: optionalTime }),
      z.object({
        ...taskShape,
        kind: z.literal('room'),
        seed: number,
        begunAt: optionalTime,
        endedAt: optionalTime,
      }),
    ]),
  ),
});

export const hostableExamsSchema: ResponseSchema<{ readonly exams: readonly HostableExam[] }> = z.object({
  exams: z.array(z.object(examShape)),
});

export const examOverviewSchema: ResponseSchema<ExamSessionOverview> = z.object({
  facts: z.object({
    title: text,
    exam: examSchema,
    from: number,
    until: number,
    password: text,
    draw: z.enum(['same', 'own']),
  }),
  session: z.object({
    until: number,
    sharedExtraMinutes: number,
    announcements: z.array(z.object({ id: number, at: number, text })),
    center: text,
  }),
  pin: text,
  course: z.exactOptional(z.object({ courseId: text, coursePin: text })),
  isLocked: flag,
  isReviewHeld: flag,
  extensions: z.array(z.object({ name: z.string(), until: z.number() })),
  clock: number,
  candidates: z.array(
    z.object({
      id: text,
      name: text,
      isAskedFor: flag,
      now: statusSchema,
      heard: optionalTime,
      done: number,
      tasks: number,
      points: z.nullable(number),
      isPassed: flag,
      unverified: z.array(z.object({ task: text, titles: titlesSchema })),
    }),
  ),
  appeals: z.array(z.object({ seat: text, task: text, said: text, answer: z.nullable(text) })),
  withdrawn: z.array(z.object({ task: text, why: text })),
});

export const paperReviewSchema: ResponseSchema<CandidatePaperReview> = z.object({
  name: text,
  now: statusSchema,
  sitting: attemptSchema,
  items: z.array(questionSchema),
  labs: z.record(text, z.object({ titles: titlesSchema, grade: number })),
  withdrawn: z.array(text),
  score: z.nullable(z.object({ points: number, isPassed: flag })),
});

export const certificatesSchema: ResponseSchema<{ readonly certificates: readonly IssuedCertificate[] }> =
  z.object({
    certificates: z.array(z.object({ name: text, code: text, points: number, finishedAt: number })),
  });

export const questionAnalysisSchema: ResponseSchema<QuestionAnalysis> = z.object({
  papers: number,
  questions: z.array(
    z.object({
      item: questionSchema,
      asked: number,
      correct: number,
      unanswered: number,
      isWithdrawn: flag,
      counts: z.array(z.array(number)),
    }),
  ),
  labs: z.array(z.object({ id: text, titles: titlesSchema, graded: number, meanGrade: number })),
});

export const answerKeyValidationSchema: ResponseSchema<AnswerKeyValidation> = z.object({
  holds: flag,
  faults: z.array(text),
});
