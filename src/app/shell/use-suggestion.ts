import { useTranslation } from 'react-i18next';
import { parseReviewSchedule } from '../platform/progress/review-schedule.ts';
import { type Learner, type Suggestion, suggestNext } from '../platform/progress/suggestion.ts';
import { courseRoute, LIBRARY_ID } from '../platform/routes/course-routes.ts';
import { readLmsPackage } from '../platform/routes/page-host.ts';
import { hrefOf } from '../platform/routes/route.ts';
import { dueQuestionRoute } from '../platform/routes/study-routes.ts';
import { useServices } from '../platform/services.ts';
import { useStore } from '../platform/store/external-store.ts';
import { useRoutePosition, useStepAction, useStepTitle } from './continue-link.tsx';
import { useLevelTitleLookup } from './level-title.ts';
import { useLatestRuns } from './use-latest-runs.ts';
import { useResolvedValue } from './use-resolved-value.ts';

interface SuggestionLink {
  readonly suggestion: Suggestion;
  readonly title: string;
  /** The label of the button. */
  readonly action: string;
  readonly href: string;
  readonly onOpen?: () => void;
}

/** A new player needs no question index. A class server withholds it during an exam, and a package may lack it. */
const loadQuestions = async (hasStarted: boolean) => ({
  questions: hasStarted ? await import('../platform/progress/taught-questions.ts').catch(() => null) : null,
});

/** Returns what the suggestion depends on, or null while it is loading. */
function useLearner(): Learner | null {
  const services = useServices();
  const progress = useStore(services.progress);
  const schedule = useResolvedValue(
    async () => parseReviewSchedule(await services.storage.read('practice').catch(() => null)),
    'practice',
  );
  const hasStarted = Object.keys(progress.levels).length > 0 || progress.steps !== undefined;
  const loaded = useResolvedValue(
    () => loadQuestions(hasStarted && readLmsPackage() === null),
    String(hasStarted),
  );
  const runs = useLatestRuns();
  if (schedule === null || loaded === null || runs === null) return null;
  const runningLevelId = runs[0]?.outcome === 'running' ? runs[0].levelId : undefined;
  return {
    progress,
    schedule,
    runningLevelId,
    taught: loaded.questions?.listTaughtQuestions(progress) ?? [],
  };
}

/**
 * Returns the game's suggestion, and the one that leads on along the route. They differ while a review is due or a
 * run is unfinished. A SCORM package only follows its own order. While `isLoading`, the suggestion can still change,
 * so it must only reserve its space.
 */
export function useSuggestion(): {
  readonly today: SuggestionLink;
  readonly onRoute: SuggestionLink;
  readonly isLoading: boolean;
} {
  const { t } = useTranslation('app');
  const learner = useLearner();
  const { route, next } = useRoutePosition();
  const [textsOf, titleOf, actionFor] = [useLevelTitleLookup(), useStepTitle(), useStepAction()];
  const describe = (suggestion: Suggestion): SuggestionLink => {
    const link = { suggestion, action: t('title.continue') };
    if (suggestion.kind === 'step')
      return { ...link, ...actionFor(suggestion.step), title: titleOf(suggestion.step) };
    if (suggestion.kind === 'questions') {
      const { ids } = suggestion;
      const href = hrefOf(dueQuestionRoute(ids[0]));
      return { ...link, title: t('next.questions', { count: ids.length }), href };
    }
    if ('levelId' in suggestion) {
      const { levelId } = suggestion;
      const { title } = textsOf(levelId);
      if (suggestion.kind === 'resume')
        return { ...link, title, href: hrefOf({ screen: 'play', levelId, seed: null }) };
      const href = hrefOf({ screen: 'briefing', levelId, onYourOwn: true });
      return { ...link, title: t('next.repeat', { title }), href };
    }
    const finished = { suggestion, title: t(`next.finished.${route.kind}`) };
    if (route.kind === 'takeover') {
      const href = hrefOf({ screen: 'describe-cluster', source: route.takeover.template });
      return { ...finished, action: t('takeover.describe'), href };
    }
    const action = t(route.kind === 'core' ? 'next.chooseTrack' : 'library.open');
    return { ...finished, action, href: hrefOf(courseRoute(LIBRARY_ID)) };
  };
  const onRoute = describe(next === null ? { kind: 'finished' } : { kind: 'step', step: next });
  const followsRoute = learner === null || readLmsPackage() !== null;
  const today = followsRoute ? onRoute : describe(suggestNext(learner, new Date()));
  return { today, onRoute, isLoading: learner === null };
}
