import { useState } from 'react';
import { z } from 'zod/mini';
import { type CoursePlan, gradingRules, plannedActivitySchema } from '#classroom';
import type { Route } from '../../routes/route.ts';

/** Takes the place of the course's ID in the route to the page that creates a course. */
export const NEW_COURSE_ID = 'new';
export const NEW_COURSE_ROUTE: Route = { screen: 'trainer', classId: NEW_COURSE_ID, view: 'course' };

const KEY = 'course-draft';
export const EMPTY_PLAN: CoursePlan = { title: '', rule: 'best', activities: [] };
const draftSchema = z.object({
  title: z.string(),
  rule: z.enum(gradingRules),
  activities: z.array(plannedActivitySchema),
});

/** The draft if the browser does not allow session storage. */
let unstored = EMPTY_PLAN;

/** Keeps a plan for the page that creates a course, so that it survives a reload of this tab. */
export function storeDraft(plan: CoursePlan): void {
  try {
    sessionStorage.setItem(KEY, JSON.stringify(plan));
  } catch {
    unstored = plan;
  }
}

function readDraft(): CoursePlan {
  try {
    return draftSchema.parse(JSON.parse(sessionStorage.getItem(KEY) ?? ''));
  } catch {
    return unstored;
  }
}

/** Returns the plan that is being edited, a function that changes it, and one that undoes the last change. */
export function usePlanDraft() {
  const [history, setHistory] = useState<readonly CoursePlan[]>(() => [readDraft()]);
  const show = (plans: readonly CoursePlan[]) => {
    storeDraft(plans[0] ?? EMPTY_PLAN);
    setHistory(plans);
  };
  const [plan = EMPTY_PLAN, ...earlier] = history;
  return {
    plan,
    change: (change: Partial<CoursePlan>) =>
      show([{ ...plan, ...change }, ...('activities' in change ? history : earlier)]),
    undo: earlier.length === 0 ? null : () => show(earlier),
  };
}
