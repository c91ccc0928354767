import { useTranslation } from 'react-i18next';
import { canResume } from '../platform/progress/core-course.ts';
import { parseReviewSchedule } from '../platform/progress/review-schedule.ts';
import type { Suggestion } from '../platform/progress/suggestion.ts';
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

/** Reviews need the question index. A class server withholds it during an exam, and a package may lack it. */
const loadChooser = async (hasStarted: boolean) =>
  hasStarted && readLmsPackage() === null
    ? await import('../platform/progress/suggestion.ts').catch(() => null)
    : null;

/**
 * Returns the game's suggestion, and the one that leads on along the route. They differ while a review is due or a
 * run is unfinished. A SCORM package only follows its own order.
 */
export function useSuggestion(): { readonly today: SuggestionLink; readonly onRoute: SuggestionLink } {
  const { t } = useTranslation('app');
  const services = useServices();
  const progress = useStore(services.progress);
  const stored = useResolvedValue(() => services.storage.read('practice').catch(() => null), 'practice');
  const hasStarted = Object.keys(progress.levels).length > 0 || progress.steps !== undefined;
  const chooser = useResolvedValue(() => loadChooser(hasStarted), String(hasStarted));
  const latest = useLatestRuns()?.[0];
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
  if (readLmsPackage() !== null) return { today: onRoute, onRoute };
  const runningLevelId = latest?.outcome === 'running' ? latest.levelId : undefined;
  const schedule = parseReviewSchedule(stored);
  const today = chooser?.suggestNext({ progress, schedule, runningLevelId }, new Date());
  if (today !== undefined) return { today: describe(today), onRoute };
  const isResumed = canResume(progress, runningLevelId);
  return { today: isResumed ? describe({ kind: 'resume', levelId: runningLevelId }) : onRoute, onRoute };
}
