import { useTranslation } from 'react-i18next';
import type { PageId } from '../../handbook/pages.ts';
import type { ObjectiveReadiness } from '../../platform/progress/readiness.ts';
import { QUIZ_SETUP_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { getNextQuestionRoute, getPracticeQueue } from './practice-queue.ts';
import { useObjectiveName } from './study-hooks.ts';
import { RouteButton } from './study-page.tsx';
import type { StudyStores } from './study-stores.ts';

/** Offers the practice questions, the next handbook page, the next lab and a quiz for one objective. */
export function NextSteps(props: {
  readonly stores: StudyStores;
  readonly readiness: ObjectiveReadiness;
  /** Highlights the action that the objective needs most. */
  readonly isRecommended?: boolean;
}) {
  const { t } = useTranslation(['study', 'practice']);
  const { objective, rating, nextPage, nextLab, suggestedFilter: filter } = props.readiness;
  const schedule = useStore(props.stores.schedule);
  const { due, fresh } = getPracticeQueue(objective.id, schedule);
  const hasQuestions = due.length + fresh.length > 0;
  const primary = hasQuestions && rating !== 'strong' ? 'questions' : nextLab === null ? 'page' : 'lab';
  const kindOf = (action: typeof primary) =>
    props.isRecommended && action === primary ? 'primary' : undefined;
  const levelTextOf = useLevelTitleLookup();
  const nameOf = useObjectiveName();
  const createQuiz = () => {
    void props.stores.quizSettings.change((before) => ({ ...before, objectives: [objective.id], filter }));
    navigate(QUIZ_SETUP_ROUTE);
  };
  return (
    <div className="app-row study-steps">
      {hasQuestions && (
        <ActionButton
          kind={kindOf('questions')}
          aria-label={`${t('practice:start')}: ${nameOf(objective.id)}`}
          onPress={() => navigate(getNextQuestionRoute(objective.id, schedule))}
        >
          {t('practice:start')}
        </ActionButton>
      )}
      {nextPage !== null && <HandbookButton page={nextPage as PageId} kind={kindOf('page')} />}
      {nextLab !== null && (
        <RouteButton route={{ screen: 'briefing', levelId: nextLab }} kind={kindOf('lab')}>
          {t('steps.lab', { title: levelTextOf(nextLab).title })}
        </RouteButton>
      )}
      <ActionButton aria-label={`${t('steps.quiz')}: ${nameOf(objective.id)}`} onPress={createQuiz}>
        {t('steps.quiz')}
      </ActionButton>
    </div>
  );
}

function HandbookButton({ page, kind }: { readonly page: PageId; readonly kind: 'primary' | undefined }) {
  const { t } = useTranslation(['study', 'handbook']);
  return (
    <RouteButton route={{ screen: 'handbook', page }} kind={kind}>
      {t('steps.page', { title: t(`handbook:page.${page}.title`) })}
    </RouteButton>
  );
}
