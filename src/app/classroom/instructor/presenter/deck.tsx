import { type LearningModule, loadModule } from 'virtual:learning-path';
import { Suspense, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { findModule } from '../../../platform/progress/course-order.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { ChartSlide, DiscussionSlide, FindingSlide, TimelinesSlide } from './debrief-slides.tsx';
import { getHint } from './hints.ts';
import { holdPoll } from './hold-poll.ts';
import { IntroductionSlide } from './introduction-slide.tsx';
import {
  type Direction,
  findAdjacentSlide,
  findVoteSlide,
  listAnsweredVotes,
  listClosedVotes,
} from './position.ts';
import {
  ComparisonSlide,
  JoinSlide,
  ObjectivesSlide,
  ReadySlide,
  SubmissionsSlide,
} from './progress-slides.tsx';
import { QuizSlide } from './quiz-slide.tsx';
import { findSlide, getPoll, listSlides, type Slide } from './slides.ts';
import { useClicker } from './use-clicker.ts';
import { useLabContents } from './use-lab-contents.ts';
import type { Lesson } from './use-lesson.ts';
import { useQuizContents } from './use-quiz-contents.ts';

interface LessonProps {
  readonly lesson: Lesson;
}

interface ModuleProps extends LessonProps {
  readonly module: LearningModule | undefined;
}

/** Loads an activity's slides, and shows the current one with the controls for moving between them. */
export function ActivityDeck({ lesson }: LessonProps) {
  const { activity, stage } = lesson;
  const moduleId = findModule(activity.settings.introduction ?? '')?.id ?? '';
  const loaded = useResolvedValue(
    async () => ({ module: moduleId === '' ? undefined : await loadModule(moduleId) }),
    moduleId,
  );
  if (loaded === null) return null;
  if (activity.kind === 'lab' && stage !== 'notStarted') return <LabDeck lesson={lesson} {...loaded} />;
  if (activity.kind === 'quiz' && stage === 'finished') return <QuizDeck lesson={lesson} {...loaded} />;
  const kind = stage === 'notStarted' ? 'ready' : 'submissions';
  return <Deck lesson={lesson} slides={listSlides(loaded.module, [{ kind }])} />;
}

function LabDeck({ lesson, module }: ModuleProps) {
  const { contents, problem } = useLabContents(lesson.activity, lesson.stage === 'finished');
  return (
    <>
      {/* The page already reports a lost connection. */}
      <ApiErrorNotice problem={problem?.code === 'noServer' ? null : problem} />
      <Deck lesson={lesson} slides={listSlides(module, contents)} />
    </>
  );
}

function QuizDeck({ lesson, module }: ModuleProps) {
  const { contents, problem } = useQuizContents(lesson.gradebook, lesson.activity.id);
  return (
    <>
      <ApiErrorNotice problem={problem?.code === 'noServer' ? null : problem} />
      <Deck lesson={lesson} slides={listSlides(module, contents)} />
    </>
  );
}

function Deck({ lesson, slides }: LessonProps & { readonly slides: readonly Slide[] }) {
  const { t } = useTranslation('presenter');
  const api = useInstructorApi();
  const { gradebook, activity, stage, closedVotes = [], move } = lesson;
  // Ballots that arrive after the activity was selected belong to a vote that is still open.
  const earlier = useResolvedValue(
    () => api(courseRoutes.countVotes({ id: gradebook.course.id })),
    activity.id,
  );
  const answered = listAnsweredVotes({ activityId: activity.id, slides }, earlier?.ok ? earlier.value : []);
  const slide = findSlide(slides, lesson.slideId);
  const shown = {
    activities: gradebook.activities,
    activityId: activity.id,
    stage,
    slides,
    slide,
    closedVotes: [...closedVotes, ...answered],
  };
  const vote = findVoteSlide(shown);
  const closed = listClosedVotes({ ...shown, closedVotes });
  // The instructor can leave a distribution by any control, so its vote is recorded as soon as it is shown.
  useEffect(() => {
    if (closed.length > closedVotes.length) move({ closedVotes: closed });
  });
  const step = (direction: Direction) => move({ ...findAdjacentSlide(shown, direction) });
  useClicker(step);
  const poll = getPoll(slide);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the module and the screen identify the poll
  useEffect(() => holdPoll(api, gradebook.course.id, poll), [api, poll?.module, poll?.screen]);
  return (
    <>
      <main id="main" tabIndex={-1}>
        <Suspense fallback={<h1>{t('loading')}</h1>}>
          <SlideView lesson={lesson} slide={slide} />
        </Suspense>
      </main>
      <footer className="presenter-toolbar">
        <p role="status">
          {t('position', { number: slides.indexOf(slide) + 1, all: slides.length })} ·{' '}
          {t(`hint.${getHint(shown)}`)}
        </p>
        {vote !== undefined && (
          <ActionButton size="small" preventFocusOnPress onPress={() => move({ slideId: vote.id })}>
            {t('poll.reopen')}
          </ActionButton>
        )}
        {stage === 'extended' && (
          <ActionButton size="small" onPress={() => move({ releasedId: activity.id })}>
            {t('release')}
          </ActionButton>
        )}
        {([-1, 1] as const).map((direction) => (
          <ActionButton
            key={direction}
            size="small"
            preventFocusOnPress
            isDisabled={findAdjacentSlide(shown, direction) === null}
            onPress={() => step(direction)}
          >
            {t(direction === 1 ? 'next' : 'back')}
          </ActionButton>
        ))}
      </footer>
    </>
  );
}

function SlideView({ lesson, slide }: LessonProps & { readonly slide: Slide }) {
  const { t } = useTranslation('presenter');
  const { gradebook, activity } = lesson;
  switch (slide.kind) {
    case 'loading':
      return <h1>{t('loading')}</h1>;
    case 'join':
      return <JoinSlide gradebook={gradebook} subject={activity.name} />;
    case 'introduction':
      return <IntroductionSlide key={slide.screen.id} content={slide} gradebook={gradebook} />;
    case 'ready':
      return <ReadySlide lesson={lesson} />;
    case 'submissions':
      return <SubmissionsSlide lesson={lesson} />;
    case 'question':
      return <QuizSlide key={slide.statistics.item.id} content={slide} />;
    case 'objectives':
      return <ObjectivesSlide title={activity.name} content={slide} />;
    case 'designs':
    case 'years':
      return <ComparisonSlide title={activity.name} content={slide} />;
    case 'causes':
    case 'diagnoses':
      return <ChartSlide content={slide} />;
    case 'finding':
      return <FindingSlide content={slide} />;
    case 'timelines':
      return <TimelinesSlide content={slide} />;
    case 'discussion':
      return <DiscussionSlide content={slide} />;
  }
}
