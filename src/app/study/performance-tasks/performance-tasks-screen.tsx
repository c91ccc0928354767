import { stock } from 'virtual:items';
import { useTranslation } from 'react-i18next';
import { findSupplement } from '#exam';
import { selectTranslation } from '#i18n';
import { lazyView } from '#ui';
import { openSolvedTasks } from '../../platform/progress/solved-tasks.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { listObjectiveTasks, TaskLinks } from './task-links.tsx';
import { taskRoute } from './task-route.ts';
import '../exam/task/performance-tasks.css';

const PracticeTaskScreen = lazyView(
  async () => (await import('./practice-task-screen.tsx')).PracticeTaskScreen,
);

/** The objectives that have tasks. A task is listed under every objective that it can count toward. */
const objectives = stock.objectives
  .filter((objective) => listObjectiveTasks([objective]).length > 0)
  .toSorted((a, b) => a.exam.localeCompare(b.exam));

const orderedIds = listObjectiveTasks(objectives).map(({ level }) => level);

/** Lists the performance tasks, or opens the task that `path` names for untimed practice. */
export function PerformanceTasksScreen({ path }: { readonly path: readonly string[] }) {
  const { t } = useTranslation('exam');
  const { storage } = useServices();
  const solved = useResolvedValue(() => openSolvedTasks(storage), 'solved');
  const [id] = path;
  if (solved === null) return <LoadingScreen />;
  if (id === undefined) return <TaskList solved={solved} />;
  if (orderedIds.includes(id))
    return (
      <PracticeTaskScreen key={id} id={id} nextId={orderedIds[orderedIds.indexOf(id) + 1]} solved={solved} />
    );
  const toList = (
    <LinkButton kind="primary" href={hrefOf(taskRoute())}>
      {t('task.toList')}
    </LinkButton>
  );
  return (
    <NoticePage tone="neutral" title={t('task.missing')} actions={toList}>
      <p>{t('task.missingBody')}</p>
    </NoticePage>
  );
}

function TaskList(props: { readonly solved: CrossTabStore<readonly string[]> }) {
  const { t, i18n } = useTranslation('exam');
  const solved = useStore(props.solved);
  const done = orderedIds.filter((id) => solved.includes(id)).length;
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('task.title')}</h1>
          <p>{t('task.progress', { done, all: orderedIds.length })}</p>
        </header>
        <p className="app-text">{t('task.lead')}</p>
        {objectives.map((objective) => (
          <section key={objective.id} className="task-section" aria-labelledby={objective.id}>
            <h2 id={objective.id}>
              {findSupplement(stock, objective.exam)?.title ?? objective.exam}:{' '}
              {selectTranslation(objective.text, i18n.language)}
            </h2>
            <TaskLinks tasks={listObjectiveTasks([objective])} solved={solved} />
          </section>
        ))}
      </main>
    </div>
  );
}
