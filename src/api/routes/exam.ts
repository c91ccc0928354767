import { z } from 'zod/mini';
import { classRecordSchema } from '#classroom';
import {
  answerKeyValidationSchema,
  candidatePaperReviewSchema,
  examSessionOverviewSchema,
  hostableExamSchema,
  issuedCertificateSchema,
  questionAnalysisSchema,
} from '#exam';
import { readonlyArray, readonlyObject, titlesSchema } from '#schema';
import {
  announcementRequestSchema,
  appealReplySchema,
  centerSchema,
  extraTimeSchema,
  labDecisionSchema,
  newExamSessionSchema,
  reopenSchema,
  withdrawTaskSchema,
} from '../exam-requests.ts';
import { route } from '../route.ts';
import { examResultSchema } from '../shared-schemas.ts';

/** The instructor's routes for an exam session and its candidates. */
export const examRoutes = {
  listHostable: route('GET', '/class/trainer/exams', {
    response: readonlyObject({ exams: readonlyArray(hostableExamSchema) }),
  }),
  listQuizQuestions: route('GET', '/class/trainer/catalog/questions', {
    response: readonlyObject({
      questions: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema, page: z.string() })),
    }),
  }),
  create: route('POST', '/class/trainer/exams', { body: newExamSessionSchema, response: classRecordSchema }),
  getOverview: route('GET', '/class/trainer/exams/:id', { response: examSessionOverviewSchema }),
  getAnalysis: route('GET', '/class/trainer/exams/:id/analysis', { response: questionAnalysisSchema }),
  listCertificates: route('GET', '/class/trainer/exams/:id/certificates', {
    response: readonlyObject({ certificates: readonlyArray(issuedCertificateSchema) }),
  }),
  releaseReview: route('POST', '/class/trainer/exams/:id/release'),
  withdrawTask: route('POST', '/class/trainer/exams/:id/withdrawn', { body: withdrawTaskSchema }),
  announce: route('POST', '/class/trainer/exams/:id/announcements', { body: announcementRequestSchema }),
  setSharedExtraTime: route('POST', '/class/trainer/exams/:id/extra', { body: extraTimeSchema }),
  close: route('POST', '/class/trainer/exams/:id/close'),
  reopen: route('POST', '/class/trainer/exams/:id/reopen', { body: reopenSchema }),
  setCenter: route('POST', '/class/trainer/exams/:id/center', { body: centerSchema }),
  validateAnswerKey: route('GET', '/class/trainer/proofs/:task', { response: answerKeyValidationSchema }),
  getPaper: route('GET', '/class/trainer/candidates/:id/paper', { response: candidatePaperReviewSchema }),
  getResult: route('GET', '/class/trainer/candidates/:id/result', { response: examResultSchema }),
  setExtraTime: route('POST', '/class/trainer/candidates/:id/extra', { body: extraTimeSchema }),
  acceptLateWork: route('POST', '/class/trainer/candidates/:id/late'),
  declineLateWork: route('POST', '/class/trainer/candidates/:id/late/decline'),
  answerAppeal: route('POST', '/class/trainer/candidates/:id/answer', { body: appealReplySchema }),
  decideLab: route('POST', '/class/trainer/candidates/:id/lab', { body: labDecisionSchema }),
};
