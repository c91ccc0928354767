import { z } from 'zod/mini';
import {
  activityUpdateSchema,
  classRecordSchema,
  courseCatalogSchema,
  coursePlanSchema,
  courseUpdateSchema,
  gradebookSchema,
  gradingUpgradeSchema,
  newCourseSchema,
  plannedActivitySchema,
  pollSchema,
  rosterRequestSchema,
  voteCountsSchema,
} from '#classroom';
import { courseTestResultsSchema } from '#exam';
import { trusted } from '#schema';
import { route } from '../route.ts';

const MAX_ROSTER_BYTES = 1_000_000;
/** The maximum size of a plan, which can include custom levels. */
const MAX_PLAN_BYTES = 8_000_000;

/** The instructor's routes for managing a course. */
export const courseRoutes = {
  getCatalog: route('GET', '/class/trainer/catalog', { response: courseCatalogSchema }),
  create: route('POST', '/class/trainer/courses', {
    body: newCourseSchema,
    bodyLimit: MAX_PLAN_BYTES,
    response: classRecordSchema,
  }),
  update: route('POST', '/class/trainer/courses/:id', { body: courseUpdateSchema }),
  getPlan: route('GET', '/class/trainer/courses/:id/plan', { response: coursePlanSchema }),
  exportScorm: route('GET', '/class/trainer/courses/:id/scorm', {
    query: z.object({ version: z._default(z.enum(['1.2', '2004']), '2004') }),
    response: trusted<Blob>(),
  }),
  getTestResults: route('GET', '/class/trainer/courses/:id/test-results', {
    response: courseTestResultsSchema,
  }),
  updateRoster: route('POST', '/class/trainer/courses/:id/roster', {
    body: rosterRequestSchema,
    bodyLimit: MAX_ROSTER_BYTES,
  }),
  addActivity: route('POST', '/class/trainer/courses/:id/activities', {
    body: plannedActivitySchema,
    bodyLimit: MAX_PLAN_BYTES,
  }),
  updateActivity: route('POST', '/class/trainer/courses/:id/activities/:activity', {
    body: activityUpdateSchema,
  }),
  removeActivity: route('DELETE', '/class/trainer/courses/:id/activities/:activity'),
  previewGrading: route('GET', '/class/trainer/courses/:id/grading/preview', { response: gradebookSchema }),
  upgradeGrading: route('POST', '/class/trainer/courses/:id/grading', { body: gradingUpgradeSchema }),
  openPoll: route('POST', '/class/trainer/courses/:id/poll', { body: pollSchema }),
  closePoll: route('DELETE', '/class/trainer/courses/:id/poll'),
  countVotes: route('GET', '/class/trainer/courses/:id/votes', { response: voteCountsSchema }),
};
