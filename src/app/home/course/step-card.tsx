import { useTranslation } from 'react-i18next';
import { getStepRoute, isStepCompleted, type PathStep } from '../../platform/progress/learning-path.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useStepTitle } from '../../shell/continue-link.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { StepMetadataLine } from '../../shell/level-metadata-line.tsx';

/** A library row for a module's introduction or check. */
export function StepCard({ step }: { readonly step: PathStep }) {
  const { t } = useTranslation('app');
  const isCompleted = isStepCompleted(useStore(useServices().progress), step);
  return (
    <Card className="course-step" data-state={isCompleted ? 'mastered' : 'open'}>
      <a href={hrefOf(getStepRoute(step))}>{useStepTitle()(step)}</a>
      <StepMetadataLine step={step} />
      <p className="course-count">{t(isCompleted ? 'course.completed' : 'course.notYet')}</p>
    </Card>
  );
}
