import { useTranslation } from 'react-i18next';
import { loadTranslations } from '#i18n';
import type { PageId } from '../../handbook/pages.ts';
import type { ObjectiveReadiness } from '../../platform/progress/readiness.ts';
import { QUIZ_SETUP_ROUTE } from '../../platform/routes/study-routes.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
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

/** Loads the page title on demand. The link is omitted if the handbook cannot be downloaded. */
function HandbookButton({ page }: { readonly page: PageId }) {
  const { t } = useTranslation(['study', 'handbook']);
  const isLoaded = useResolvedValue(
    () =>
      loadTranslations('handbook').then(
        () => true,
        () => false,
      ),
    'handbook',
  );
  if (isLoaded !== true) return null;
  return (
    <RouteButton route={{ screen: 'handbook', page }}>
      {t('steps.page', { title: t(`handbook:page.${page}.title`) })}
    </RouteButton>
  );
}
