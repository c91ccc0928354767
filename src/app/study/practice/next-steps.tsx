import { useTranslation } from 'react-i18next';
import type { PageId } from '../../handbook/pages.ts';
import type { ObjectiveReadiness } from '../../platform/progress/readiness.ts';
import { QUIZ_SETUP_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { useObjectiveName } from './study-hooks.ts';
import { RouteButton } from './study-page.tsx';
import type { StudyStores } from './study-stores.ts';

/** Offers the next handbook page, the next lab and a quiz for one objective. */
export function NextSteps(props: { readonly stores: StudyStores; readonly readiness: ObjectiveReadiness }) {
  const { t } = useTranslation('study');
  const { objective, nextPage, nextLab, suggestedFilter: filter } = props.readiness;
  const levelTextOf = useLevelTitleLookup();
  const nameOf = useObjectiveName();
  const createQuiz = () => {
    void props.stores.quizSettings.change((before) => ({ ...before, objectives: [objective.id], filter }));
    navigate(QUIZ_SETUP_ROUTE);
  };
  return (
    <div className="app-row study-steps">
      {nextPage !== null && <HandbookButton page={nextPage as PageId} />}
      {nextLab !== null && (
        <RouteButton route={{ screen: 'briefing', levelId: nextLab }}>
          {t('steps.lab', { title: levelTextOf(nextLab).title })}
        </RouteButton>
      )}
      <ActionButton aria-label={`${t('steps.quiz')}: ${nameOf(objective.id)}`} onPress={createQuiz}>
        {t('steps.quiz')}
      </ActionButton>
    </div>
  );
}

function HandbookButton({ page }: { readonly page: PageId }) {
  const { t } = useTranslation(['study', 'handbook']);
  return (
    <RouteButton route={{ screen: 'handbook', page }}>
      {t('steps.page', { title: t(`handbook:page.${page}.title`) })}
    </RouteButton>
  );
}
