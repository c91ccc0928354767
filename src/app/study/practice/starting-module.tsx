import { useTranslation } from 'react-i18next';
import { getModuleStep } from '../../platform/progress/learning-path.ts';
import { type PlacementAnswer, suggestStartingModule } from '../../platform/progress/starting-module.ts';
import { StepLink } from '../../shell/continue-link.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { formatModuleTitle } from '../../shell/module-title.ts';
import '../../shell/next-card.css';

/** Suggests where to join the learning path after the placement test. */
export function StartingModuleCard({ answers }: { readonly answers: readonly PlacementAnswer[] }) {
  const { t } = useTranslation('learn');
  const { module, reason } = suggestStartingModule(answers);
  if (module === undefined) return null;
  return (
    <Card as="section" className="next-card" aria-labelledby="starting-module">
      <div>
        <h2 className="app-eyebrow" id="starting-module">
          {t('placement.title')}
        </h2>
        <p className="next-name">{formatModuleTitle(module)}</p>
        <p>{t(`placement.${reason}`)}</p>
      </div>
      <StepLink step={getModuleStep(module, 'introduction')} kind="primary" />
    </Card>
  );
}
