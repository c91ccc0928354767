import { useTranslation } from 'react-i18next';
import { getModuleStep, isStepCompleted } from '../../platform/progress/learning-path.ts';
import { type PlacementAnswer, suggestStartingModule } from '../../platform/progress/starting-module.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { StepLink, useNextStep } from '../../shell/continue-link.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import { SuggestionCard } from '../../shell/suggestion-card.tsx';
import '../../shell/next-card.css';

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
    <Card as="section" className="next-card" aria-labelledby="starting-module">
      <div>
        <h2 className="app-eyebrow" id="starting-module">
          {t('placement.title')}
        </h2>
        <p className="next-name">{formatModuleTitle(module)}</p>
        <p>{t(`placement.${reason}`)}</p>
      </div>
      <StepLink step={introduction} kind="primary" />
    </Card>
  );
}
