import { useState } from 'react';
import { z } from 'zod/mini';
import { type CoursePlan, gradingRules, type PlannedActivity, plannedActivitySchema } from '#classroom';
import { createRequestId } from '../../../platform/api/request-id.ts';
import type { Route } from '../../../platform/routes/route.ts';

/** Takes the place of the course's ID in the route to the page that creates a course. */
export const NEW_COURSE_ID = 'new';
export const NEW_COURSE_ROUTE: Route = { screen: 'trainer', classId: NEW_COURSE_ID, view: 'course' };

const KEY = 'course-draft';
export const EMPTY_PLAN: PlanDraft = { title: '', rule: 'best', activities: [] };

/** A plan and a random ID that changes whenever the plan does. The request ID is derived from it. */
type PlanDraft = CoursePlan & { readonly requestId?: string | undefined };

const draftSchema = z.object({
  requestId: z.optional(z.string()),
  title: z.string(),
  rule: z.enum(gradingRules),
  activities: z.array(plannedActivitySchema),
});

/** The draft if the browser does not allow session storage. */
let unstored: PlanDraft = EMPTY_PLAN;

/** Keeps a plan for the page that creates a course, so that it survives a reload of this tab. */
export function storeDraft(plan: CoursePlan): PlanDraft {
  const draft = { ...plan, requestId: createRequestId() };
  try {
    sessionStorage.setItem(KEY, JSON.stringify(draft));
  } catch {
    unstored = draft;
  }
  return draft;
}

function readDraft(): PlanDraft {
  try {
    return draftSchema.parse(JSON.parse(sessionStorage.getItem(KEY) ?? ''));
  } catch {
    return unstored;
  }
}

/** Appends an activity to the plan for the page that creates a course, unless the plan already has it. */
export function addToDraft(activity: PlannedActivity): void {
  const plan = readDraft();
  const isPlanned = plan.activities.some(
    (one) => 'lab' in one && 'lab' in activity && one.lab === activity.lab,
  );
  if (!isPlanned) storeDraft({ ...plan, activities: [...plan.activities, activity] });
}

/** Returns the plan that is being edited, a function that changes it, and one that undoes the last change. */
export function usePlanDraft() {
  const [history, setHistory] = useState<readonly PlanDraft[]>(() => [readDraft()]);
  const show = ([latest = EMPTY_PLAN, ...older]: readonly CoursePlan[]) =>
    setHistory([storeDraft(latest), ...older]);
  const [{ requestId, ...plan } = EMPTY_PLAN, ...earlier] = history;
  return {
    plan,
    revision: requestId,
    change: (change: Partial<CoursePlan>) =>
      show([{ ...plan, ...change }, ...('activities' in change ? history : earlier)]),
    undo: earlier.length === 0 ? null : () => show(earlier),
  };
}
