import { type ReactNode, Suspense, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { rows } from '#domain/selectors';
import { selectTranslation } from '#i18n';
import { lazyView } from '#ui';
import type { Game } from '../../../game/game.ts';
import { StorageWarning } from '../../../game/saves/storage-warning.tsx';
import { loadConsoles } from '../../../play/room/load-consoles.ts';
import { ErrorBoundary } from '../../../shell/error-boundary.tsx';
import { useHiddenNavigation } from '../../../shell/hidden-navigation.ts';

import { TaskToolbar } from './task-toolbar.tsx';
import './performance-tasks.css';

const ServerDesktop = lazyView(async () => (await loadConsoles()).KvmSwitch);

const TaskRack = lazyView(async () => (await import('./task-rack.tsx')).TaskRack);

/** Shows a performance task's instructions beside the server desktops or the rack. It never shows progress. */
export function TaskWorkspace(props: {
  readonly game: Game;
  /** Shown above the instructions, such as the exam timer. */
  readonly status?: ReactNode;
  /** The buttons below the instructions. */
  readonly children: ReactNode;
}) {
  const { t, i18n } = useTranslation(['exam', 'app']);
  const { game, status, children } = props;
  const { level } = game.session;
  const text = selectTranslation(level.texts, i18n.language);
  const heading = useRef<HTMLHeadingElement>(null);
  useHiddenNavigation();
  useEffect(() => {
    heading.current?.focus();
    game.pacer.resume(true);
    return () => game.pacer.setPace('paused');
  }, [game]);
  return (
    <main className="app-screen task-workspace" id="main" tabIndex={-1}>
      <section className="task-instructions" aria-labelledby="task-title">
        {status}
        <StorageWarning />
        <p className="app-eyebrow">{t('task.kind')}</p>
        <h1 id="task-title" ref={heading} tabIndex={-1}>
          {text?.title}
        </h1>
        <p>{text?.summary}</p>
        <h2 className="app-eyebrow">{t('task.requirements')}</h2>
        <ul className="task-requirements">
          {level.task?.checks.map(({ id }) => (
            <li key={id}>{text?.objectives[id]?.title}</li>
          ))}
        </ul>
        <div className="app-row">{children}</div>
      </section>
      {level.task?.rack ? (
        <ErrorBoundary name={t('task.rackArea')}>
          <Suspense fallback={<p role="status">{t('app:shell.loading')}</p>}>
            <TaskRack game={game} />
          </Suspense>
        </ErrorBoundary>
      ) : (
        <ServerScreens game={game} />
      )}
    </main>
  );
}

function ServerScreens({ game: { session } }: { readonly game: Game }) {
  const { t } = useTranslation(['exam', 'app']);
  const [shown, setShown] = useState(() => rows(session.frame().world, 'node')[0]?.name ?? null);
  return (
    <section className="task-screens" aria-label={t('task.screens')}>
      <TaskToolbar session={session} shown={shown} onShow={setShown} />
      <div className="task-desktop">
        <ErrorBoundary name={t('task.screens')}>
          <Suspense fallback={<p role="status">{t('app:shell.loading')}</p>}>
            <ServerDesktop session={session} node={shown} tools={session.level.tools} />
          </Suspense>
        </ErrorBoundary>
      </div>
    </section>
  );
}
