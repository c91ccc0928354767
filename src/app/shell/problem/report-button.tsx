import { useTranslation } from 'react-i18next';
import { ActionButton, type ActionButtonProps } from '../controls/button.tsx';
import { type Problem, reportProblem } from './problem-store.ts';

export function ReportProblemButton({
  problem,
  ...button
}: { readonly problem?: Problem } & Pick<ActionButtonProps, 'size'>) {
  const { t } = useTranslation('app');
  return (
    <ActionButton {...button} onPress={() => reportProblem(problem)}>
      {t('report.title')}
    </ActionButton>
  );
}
