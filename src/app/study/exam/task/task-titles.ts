import { useTranslation } from 'react-i18next';
import { isPerformanceTask } from '#exam';

/** Returns a function that labels the title of a performance task as such. Other titles are unchanged. */
export function useTaskTitleLabel(): (levelId: string, title: string) => string {
  const { t } = useTranslation('exam');
  return (levelId, title) => (isPerformanceTask(levelId) ? t('task.named', { title }) : title);
}
