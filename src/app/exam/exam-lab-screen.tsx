import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../game/game.ts';
import { useWorld } from '../game/use-frame.ts';
import { CurrentObjectiveBar } from '../play/objectives/current-objective-bar.tsx';
import { GameLayout } from '../play/room-screen.tsx';
import { hrefOf } from '../routes/route.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { ConfirmDialog } from '../shell/confirm-dialog.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { NoticePage } from '../shell/notice-page.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { enterLab, type LabTask, waitForLabLock } from './exam-labs.ts';
import { useExamPageContext } from './exam-page-context.ts';

interface ExamLabScreenProps {
  readonly task: LabTask;
  readonly time: ReactNode;
  /** Called when the run ends or the candidate ends the lab. */
  readonly onEnd: () => void;
}

/** Shows an exam lab in the standard rack room, with an exam side panel. */
export function ExamLabScreen(props: ExamLabScreenProps) {
  const { pageOf } = useExamPageContext();
  // Read only on mount, so that the candidate can keep viewing a lab that ends while it is open.
  const [isClosed] = useState(props.task.endedAt !== null);
  useEffect(() => {
    if (isClosed) navigate(pageOf(), 'replace');
  }, [isClosed, pageOf]);
  return isClosed ? <LoadingScreen /> : <ActiveLab {...props} />;
}

function ActiveLab({ task, time, onEnd }: ExamLabScreenProps) {
  const { t } = useTranslation('exam');
  const services = useServices();
  const environment = useExamPageContext();
  const [attempt, setAttempt] = useState(0);
  const entry = useResolvedValue(
    async () => ({ game: await enterLab(services, environment, task) }),
    `${task.id} ${attempt}`,
  );
  const enterAgain = useCallback(() => setAttempt((count) => count + 1), []);
  if (entry === null) return <LoadingScreen />;
  if (entry.game === null) return <OtherTabNotice task={task} onLockAcquired={enterAgain} />;
  const { game } = entry;
  const panel = <ExamPanel game={game} onEnd={onEnd} />;
  // The sidebar scrolls or is hidden on small screens, so the timer goes above the objective.
  const goal = (
    <div className="exam-goal">
      <section className="exam-lab-time" aria-label={t('run.left')}>
        {time}
      </section>
      <CurrentObjectiveBar game={game} />
    </div>
  );
  const showsBriefing = game.session.frame().world.now === 0;
  return (
    <GameLayout onRestart={enterAgain} aside={panel} goal={goal} game={game} showsBriefing={showsBriefing} />
  );
}

/** The side panel with a link to the task list and a button that ends the lab. */
function ExamPanel(props: { readonly game: Game; readonly onEnd: () => void }) {
  const { t } = useTranslation('exam');
  const { pageOf } = useExamPageContext();
  const { game, onEnd } = props;
  const [isEnding, setEnding] = useState(false);
  const isOver = useWorld(game.session).goal.outcome !== 'running';
  useEffect(() => {
    if (isOver) onEnd();
  }, [isOver, onEnd]);
  return (
    <section className="side-part" aria-labelledby="exam-strip">
      <h2 className="app-eyebrow" id="exam-strip">
        {t('run.where')}
      </h2>
      <div className="app-card exam-strip">
        {isOver && <p>{t('run.over')}</p>}
        <div className="app-row">
          <BackToTasks isNext={isOver} />
          {!isOver && (
            <button type="button" className="app-button" data-size="small" onClick={() => setEnding(true)}>
              {t('run.endRoom')}
            </button>
          )}
        </div>
      </div>
      {isEnding && (
        <ConfirmDialog
          title={t('run.endSure')}
          body={t('run.endBody')}
          confirm={t('run.endRoom')}
          onCancel={() => setEnding(false)}
          onConfirm={() => {
            onEnd();
            navigate(pageOf());
          }}
        />
      )}
    </section>
  );
}

/** Shown while the lab is open in another tab. */
function OtherTabNotice({
  task,
  onLockAcquired: onFree,
}: {
  readonly task: LabTask;
  readonly onLockAcquired: () => void;
}) {
  const { t } = useTranslation('app');
  const environment = useExamPageContext();
  // biome-ignore lint/correctness/useExhaustiveDependencies: every action creates a new task object
  useEffect(() => {
    let isActive = true;
    void waitForLabLock(environment, task).then(() => isActive && onFree());
    return () => {
      isActive = false;
    };
  }, [task.id, onFree]);
  return (
    <NoticePage tone="warning" title={t('otherTab.title')} actions={<BackToTasks />}>
      <p role="status">{t('otherTab.body')}</p>
    </NoticePage>
  );
}

function BackToTasks({ isNext = false }: { readonly isNext?: boolean }) {
  const { t } = useTranslation('exam');
  const { pageOf } = useExamPageContext();
  return (
    <a
      className="app-button"
      data-size="small"
      data-kind={isNext ? 'primary' : undefined}
      href={hrefOf(pageOf())}
    >
      {t('run.back')}
    </a>
  );
}
