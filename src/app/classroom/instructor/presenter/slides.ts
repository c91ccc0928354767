import type { LearningModule } from 'virtual:learning-path';
import type { ClassSnapshot } from '#api';
import { getLabActivity, type Poll } from '#classroom';
import type { DebriefContent } from './debrief-content.ts';
import { paginate } from './paginate.ts';
import type { QuestionContent } from './quiz-review.ts';

export const JOIN_SLIDE = 'join';
export const PROGRESS_SLIDE = 'progress';
const YEARS_PER_SLIDE = 10;

const PREDICTION_STEPS = ['vote', 'distribution', 'answer'] as const;

export interface IntroductionContent {
  readonly kind: 'introduction';
  readonly module: LearningModule;
  readonly screen: LearningModule['introduction'][number];
  readonly step: 'idea' | (typeof PREDICTION_STEPS)[number];
}

/** `firstDesk` is the index of the snapshot's first desk in the whole class. */
export interface LabContent {
  readonly kind: 'objectives' | 'designs' | 'years';
  readonly snapshot: ClassSnapshot;
  readonly firstDesk: number;
}

export type SlideContent =
  | { readonly kind: 'join' | 'ready' | 'loading' }
  | { readonly kind: 'submissions'; readonly isReviewHeld?: boolean }
  | QuestionContent
  | IntroductionContent
  | LabContent
  | DebriefContent;

export type Slide = SlideContent & { readonly id: string };

const listIntroductionSlides = (module: LearningModule): readonly Slide[] =>
  module.introduction.flatMap((screen) =>
    (screen.question === undefined ? (['idea'] as const) : PREDICTION_STEPS).map(
      (step): Slide => ({ id: `${screen.id}/${step}`, kind: 'introduction', module, screen, step }),
    ),
  );

/** Lists an activity's slides. `contents` starts with the activity's progress. */
export const listSlides = (
  module: LearningModule | undefined,
  contents: readonly SlideContent[],
): readonly Slide[] => [
  { id: JOIN_SLIDE, kind: 'join' },
  ...(module === undefined ? [] : listIntroductionSlides(module)),
  ...contents.map((content, index) => ({ ...content, id: index === 0 ? PROGRESS_SLIDE : String(index) })),
];

/** Shows the progress in place of a slide that no longer exists, such as the debrief of a reopened lab. */
export const findSlide = (slides: readonly Slide[], slideId: string): Slide =>
  slides.find(({ id }) => id === slideId) ??
  slides.find(({ kind }) => kind === 'loading') ??
  slides.find(({ id }) => id === PROGRESS_SLIDE) ?? { id: slideId, kind: 'loading' };

const progressSlides = { downtime: 'objectives', design: 'designs', year: 'years' } as const;

export function listLabContents(snapshot: ClassSnapshot): readonly LabContent[] {
  const kind = progressSlides[getLabActivity(snapshot.class.settings).score];
  if (kind !== 'years') return [{ kind, snapshot, firstDesk: 0 }];
  const [first = [], ...others] = paginate(snapshot.desks, YEARS_PER_SLIDE);
  return [first, ...others].map((desks, page) => ({
    kind,
    snapshot: { ...snapshot, desks },
    firstDesk: page * YEARS_PER_SLIDE,
  }));
}

/** Returns the poll that is open while a slide is shown. */
export function getPoll(slide: Slide): Poll | null {
  if (slide.kind !== 'introduction' || slide.step !== 'vote') return null;
  const options = slide.screen.question?.options.map(({ id }) => id) ?? [];
  return { module: slide.module.id, screen: slide.screen.id, options };
}
