import {
  candidateExamStatusSchema,
  type ExamResultAmendments,
  examScoreSchema,
  type OpenExamResponse,
} from '#exam';
import type { CompiledLevel } from '#levels';
import { trusted } from '#schema';
import { appealRequestSchema, progressUpdateSchema } from '../exam-requests.ts';
import { route } from '../route.ts';
import { examResultSchema } from '../shared-schemas.ts';

/** The maximum size of a progress update. It is high because each update contains complete lab runs. */
const MAX_UPDATE_BYTES = 4_000_000;

/** The routes that a candidate uses with the token of their seat in a quiz or exam. */
export const candidateRoutes = {
  open: route('GET', '/class/exam', { response: trusted<OpenExamResponse<CompiledLevel>>() }),
  begin: route('POST', '/class/exam/begin', { response: trusted<OpenExamResponse<CompiledLevel>>() }),
  getStatus: route('GET', '/class/exam/status', { response: candidateExamStatusSchema }),
  sync: route('POST', '/class/exam/news', {
    body: progressUpdateSchema,
    bodyLimit: MAX_UPDATE_BYTES,
    response: candidateExamStatusSchema,
  }),
  getScore: route('GET', '/class/exam/score', { response: examScoreSchema }),
  getResult: route('GET', '/class/exam/result', { response: examResultSchema }),
  getAmendments: route('GET', '/class/exam/result/news', { response: trusted<ExamResultAmendments>() }),
  appeal: route('POST', '/class/exam/appeals', { body: appealRequestSchema }),
};
