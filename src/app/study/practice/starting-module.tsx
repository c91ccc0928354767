import { useTranslation } from 'react-i18next';
import { getModuleStep, isStepCompleted } from '../../platform/progress/learning-path.ts';
import { type PlacementAnswer, suggestStartingModule } from '../../platform/progress/starting-module.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { StepLink, useNextStep } from '../../shell/continue-link.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import { NextCard } from '../../shell/next-card.tsx';
import { SuggestionCard } from '../../shell/suggestion-card.tsx';

/** Shows where the placement test places the trainee. After they join that module, it shows the game's suggestion. */
export function StartingModuleCard({ answers }: { readonly answers: readonly PlacementAnswer[] }) {
  const { t } = useTranslation('learn');
  const { module, reason } = suggestStartingModule(answers);
  const progress = useStore(useServices().progress);
  const next = useNextStep();
  if (module === undefined) return null;
  const introduction = getModuleStep(module, 'introduction');
  if (next?.module === module || isStepCompleted(progress, introduction)) return <SuggestionCard />;
  return (
    <NextCard
      heading={t('placement.title')}
      name={formatModuleTitle(module)}
      actions={<StepLink step={introduction} kind="primary" />}
    >
      <p>{t(`placement.${reason}`)}</p>
    </NextCard>
  );
}
