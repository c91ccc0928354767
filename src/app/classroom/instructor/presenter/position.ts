import { z } from 'zod/mini';
import { type CourseActivity, type Gradebook, getCutoff, type VoteCounts } from '#classroom';
import { type ActivityStage, getActivityStage } from '../../trainee/activity-stage.ts';
import { getAgenda } from '../course/agenda.ts';
import { getPoll, JOIN_SLIDE, PROGRESS_SLIDE, type Slide } from './slides.ts';

export const positionSchema = z.object({
  activityId: z.string(),
  slideId: z.string(),
  /** The time of the last activity start that the presenter has followed, or 0. */
  followed: z.number(),
  /** The lab whose debrief the instructor has released although a trainee has an extension. */
  releasedId: z.optional(z.string()),
  /** See `listClosedVotes`. */
  closedVotes: z.optional(z.readonly(z.array(z.string()))),
});

/** The presenter's place in the lesson. */
export type Position = z.infer<typeof positionSchema>;
export type SlideAddress = Pick<Position, 'activityId' | 'slideId'>;
export type Direction = 1 | -1;

/** An `extended` lab has finished for the class, but a trainee has an extension or can still report. */
export type PresentedStage = ActivityStage | 'extended';

/** Keeps a position until the instructor starts an activity or removes the shown one. Null in an empty course. */
export function followLesson({ course, activities }: Gradebook, position: Position | null): Position | null {
  const followed = course.settings.course?.current?.since ?? position?.followed ?? 0;
  if (position?.followed === followed && activities.some(({ id }) => id === position.activityId))
    return position;
  const { reached, next = activities[0] } = getAgenda(activities);
  const kept = { followed, ...(position?.closedVotes && { closedVotes: position.closedVotes }) };
  if (reached !== undefined) return { ...kept, activityId: reached.id, slideId: PROGRESS_SLIDE };
  return next === undefined ? null : { ...kept, activityId: next.id, slideId: JOIN_SLIDE };
}

export function getPresentedStage(
  { activities, rows }: Gradebook,
  activity: CourseActivity,
  releasedId: string | undefined,
  now: number,
): PresentedStage {
  const stage = getActivityStage(activity, now);
  if (stage !== 'finished' || activity.kind !== 'lab' || activity.id === releasedId) return stage;
  const index = activities.findIndex(({ id }) => id === activity.id);
  const hasExtension = rows.some(({ cells, grades }) => {
    if (cells[index]?.reportDueAt !== undefined) return true;
    const adjustment = grades[index]?.history?.at(-1);
    return (adjustment?.extendedUntil ?? 0) > Math.max(now, getCutoff(activity.grading) ?? 0);
  });
  return hasExtension ? 'extended' : stage;
}

export interface ShownSlide {
  readonly activities: readonly CourseActivity[];
  readonly activityId: string;
  readonly stage: PresentedStage;
  readonly slides: readonly Slide[];
  readonly slide: Slide;
  readonly closedVotes?: readonly string[] | undefined;
}

const getVoteKey = (activityId: string, slideId: string): string => `${activityId}/${slideId}`;

/** Returns the slide on which the class votes for the distribution that a slide shows, if it shows one. */
export function findVoteSlide({ slides, slide }: ShownSlide): Slide | undefined {
  const isDistribution = slide.kind === 'introduction' && slide.step === 'distribution';
  return isDistribution ? slides[slides.indexOf(slide) - 1] : undefined;
}

/** Lists the votes whose distribution has been shown. The keys pass over them, so that no ballot opens by accident. */
export function listClosedVotes(shown: ShownSlide): readonly string[] {
  const { activityId, closedVotes = [] } = shown;
  const vote = findVoteSlide(shown);
  return vote === undefined ? closedVotes : [...new Set([...closedVotes, getVoteKey(activityId, vote.id)])];
}

/** Lists an activity's votes for which the server has ballots, so that another window passes over them too. */
export const listAnsweredVotes = (
  { activityId, slides }: Pick<ShownSlide, 'activityId' | 'slides'>,
  counts: VoteCounts,
): readonly string[] =>
  slides.flatMap((slide) => {
    const poll = getPoll(slide);
    const isAnswered = counts.some(({ module, screen }) => module === poll?.module && screen === poll.screen);
    return isAnswered ? getVoteKey(activityId, slide.id) : [];
  });

/**
 * Returns the slide that a key leads to, or null if there is none. The keys skip optional labs, and do not pass
 * an activity that the class has yet to start or is working on.
 */
export function findAdjacentSlide(shown: ShownSlide, direction: Direction): SlideAddress | null {
  const { activities, activityId, stage, slide } = shown;
  const closed = listClosedVotes(shown);
  const slides = shown.slides.filter(
    (one) => one === slide || !closed.includes(getVoteKey(activityId, one.id)),
  );
  const adjacent = slides[slides.indexOf(slide) + direction];
  if (adjacent !== undefined) return { activityId, slideId: adjacent.id };
  const isWaiting = stage === 'notStarted' || stage === 'current' || slide.kind === 'loading';
  if (direction === 1 && isWaiting) return null;
  const sequence = activities.filter(({ id, settings }) => id === activityId || !settings.optional);
  const activity = sequence[sequence.findIndex(({ id }) => id === activityId) + direction];
  if (activity === undefined) return null;
  return { activityId: activity.id, slideId: direction === 1 ? JOIN_SLIDE : PROGRESS_SLIDE };
}
