import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { enterLab, type LabRef, type LabSource, waitForLabLock } from './exam-labs.ts';

interface LabProps {
  readonly source: LabSource;
  readonly task: LabRef;
}

/** Starts or resumes a lab or performance task, and renders it as soon as no other tab has it open. */
export function OpenLab(
  props: LabProps & { readonly children: (game: Game, reopen: () => void) => ReactNode },
) {
  const { source, task, children } = props;
  const services = useServices();
  const [attempt, setAttempt] = useState(0);
  const entry = useResolvedValue(
    async () => ({ game: await enterLab(services, source, task) }),
    `${task.id} ${attempt}`,
  );
  const reopen = useCallback(() => setAttempt((count) => count + 1), []);
  if (entry === null) return <LoadingScreen />;
  if (entry.game === null) return <OtherTabNotice source={source} task={task} onFree={reopen} />;
  return children(entry.game, reopen);
}

function OtherTabNotice({ source, task, onFree }: LabProps & { readonly onFree: () => void }) {
  const { t } = useTranslation(['app', 'exam']);
  const services = useServices();
  // biome-ignore lint/correctness/useExhaustiveDependencies: every action creates a new task object
  useEffect(() => {
    let isActive = true;
    void waitForLabLock(services, source, task).then(() => isActive && onFree());
    return () => {
      isActive = false;
    };
  }, [task.id, onFree]);
  const back = (
    <a className="app-button" data-size="small" href={hrefOf(source.pageOf())}>
      {t('exam:run.back')}
    </a>
  );
  return (
    <NoticePage tone="warning" title={t('otherTab.title')} actions={back}>
      <p role="status">{t('otherTab.body')}</p>
    </NoticePage>
  );
}
