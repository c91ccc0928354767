import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import type { CompiledLevel } from '#levels';
import type { TaskResult } from '#session';
import { lazyView } from '#ui';
import type { PageId } from '../../../handbook/pages.ts';
import { canOpenRoute } from '../../../platform/routes/page-host.ts';
import { CodeText } from '../../../shell/code-text.tsx';
import './performance-tasks.css';

const PageLink = lazyView(async () => (await import('../../../handbook/page-link.tsx')).PageLink);

/** Shows which requirements of a performance task were met, and how to solve the task. */
export function TaskResultView(props: { readonly level: CompiledLevel; readonly result: TaskResult }) {
  const { t, i18n } = useTranslation('exam');
  const { level, result } = props;
  const text = selectTranslation(level.texts, i18n.language);
  return (
    <div className="task-result">
      <ul className="task-checks">
        {result.checks.map(({ id, isMet }) => (
          <li key={id} data-met={isMet}>
            <strong>{t(isMet ? 'task.met' : 'task.unmet')}</strong> {text?.objectives[id]?.title}
            {!isMet && (
              <p>
                <CodeText text={String(text?.objectives[id]?.hints[0] ?? '')} />
              </p>
            )}
          </li>
        ))}
      </ul>
      <SolutionSteps level={level} />
    </div>
  );
}

/** Shows the steps that solve a performance task, and links to the handbook page that explains them. */
export function SolutionSteps({ level, isOpen }: { readonly level: CompiledLevel; readonly isOpen?: true }) {
  const { t, i18n } = useTranslation('exam');
  const text = selectTranslation(level.texts, i18n.language);
  const page = level.task?.handbook as PageId;
  return (
    <>
      <details open={isOpen}>
        <summary>{t('task.solution')}</summary>
        <ol>
          {text?.lessons.map((step) => (
            <li key={step}>
              <CodeText text={step} />
            </li>
          ))}
        </ol>
      </details>
      {canOpenRoute({ screen: 'handbook', page }) && (
        <Suspense>
          <p>
            {t('task.handbook')} <PageLink id={page} />
          </p>
        </Suspense>
      )}
    </>
  );
}
