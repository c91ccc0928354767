import { stock } from 'virtual:items';
import { taskIndex } from 'virtual:performance-tasks';
import { useTranslation } from 'react-i18next';
import { type ExamLab, type ExamObjective, listPool } from '#exam';
import { selectTranslation } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import { Card } from '../../shell/controls/card.tsx';
import { taskRoute } from './task-route.ts';
import '../exam/task/performance-tasks.css';

/** Returns each performance task that an exam can draw for any of the objectives. */
export const listObjectiveTasks = (objectives: readonly ExamObjective[]): readonly ExamLab[] => [
  ...new Set(objectives.flatMap(({ id }) => listPool(stock.rooms, 'performanceTasks', id))),
];

/** Links to performance tasks for untimed practice, and marks those that are solved. */
export function TaskLinks(props: { readonly tasks: readonly ExamLab[]; readonly solved: readonly string[] }) {
  const { t, i18n } = useTranslation('exam');
  return (
    <ul className="task-links">
      {props.tasks.map(({ level, minutes }) => {
        const titles = taskIndex.find(({ id }) => id === level)?.titles ?? {};
        const isSolved = props.solved.includes(level);
        return (
          <Card as="li" key={level} data-solved={isSolved}>
            <a href={hrefOf(taskRoute(level))}>{selectTranslation(titles, i18n.language)}</a>
            <span>{isSolved ? `✓ ${t('task.solved')}` : t('run.minutes', { minutes })}</span>
          </Card>
        );
      })}
    </ul>
  );
}
