import type { Exam, ExamObjective } from '#exam';
import { courseRoute } from './course-routes.ts';
import type { Route } from './route.ts';

/** The first path segment of the study pages. It must not be used as an exam ID. */
export const STUDY_PREFIX = 'study';
/** The first path segment of the performance tasks. It must not be used as an exam ID. */
export const TASKS_PREFIX = 'tasks';

export const CURRENT_EXAM = 'server-plus';
export const RETIRED_EXAMS = ['70-284', '70-285', '70-293', '70-223'] as const;

/** The certification exams that have a readiness page, with the current one first. */
export const CERTIFICATIONS = [CURRENT_EXAM, ...RETIRED_EXAMS] as const;

export type Certification = (typeof CERTIFICATIONS)[number];

export const isRetiredExam = (exam: string): boolean => RETIRED_EXAMS.some((retired) => retired === exam);

const studyRoute = (...path: readonly string[]): Route => ({
  screen: 'practice',
  path: [STUDY_PREFIX, ...path],
});

export const PRACTICE_ROUTE: Route = { screen: 'practice' };
export const TASKS_ROUTE: Route = { screen: 'practice', path: [TASKS_PREFIX] };
export const PLACEMENT_ROUTE = studyRoute('placement');
export const ASSESSMENT_ROUTE = studyRoute('assessment');
export const QUIZ_SETUP_ROUTE = studyRoute('new-quiz');
export const QUIZ_ROUTE = studyRoute('quiz');

/** The scope of a practice question that is one of today's suggested questions. */
export const DUE_SCOPE = 'due';

/** Returns the route to one of today's questions, or back to the course map if none remains. */
export const dueQuestionRoute = (id: string | undefined): Route =>
  id === undefined ? courseRoute() : { screen: 'practice', path: ['question', id, '_', '_', DUE_SCOPE] };

export const modulePracticeRoute = (moduleId: string): Route => studyRoute('module', moduleId);

export const readinessRoute = (certification: Certification): Route => studyRoute('readiness', certification);

/** Returns the certification exams whose objectives an exam tests. */
export const listExamCertifications = (
  { tasks }: Pick<Exam, 'tasks'>,
  objectives: readonly ExamObjective[],
): readonly Certification[] =>
  CERTIFICATIONS.filter((certification) =>
    objectives.some(({ id, exam }) => exam === certification && tasks.some((task) => task.objective === id)),
  );
