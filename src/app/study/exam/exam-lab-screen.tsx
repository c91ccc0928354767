import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { CurrentObjectiveBar } from '../../play/room/objectives/current-objective-bar.tsx';
import { GameLayout } from '../../play/room/room-screen.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import type { LabTask } from './exam-labs.ts';
import { useExamPageContext } from './exam-page-context.ts';
import { getLevelTextKeys } from './exam-summary.ts';
import { OpenLab } from './open-lab.tsx';
import { TaskWorkspace } from './task/task-workspace.tsx';

interface ExamLabScreenProps {
  readonly task: LabTask;
  readonly time: ReactNode;
  /** Called when the run ends or the candidate ends the lab. */
  readonly onEnd: () => void;
}

/** Shows an exam lab in the rack room with an exam side panel, or a performance task in the consoles. */
export function ExamLabScreen({ task, time, onEnd: reportEnd }: ExamLabScreenProps) {
  const { t } = useTranslation('exam');
  const environment = useExamPageContext();
  const { pageOf } = environment;
  const hasEnded = task.endedAt !== null;
  const [hadEnded] = useState(hasEnded);
  // The candidate can keep viewing a lab that ends in this tab, but not one that another tab has ended.
  const endedHere = useRef(false);
  const onEnd = useCallback(() => {
    endedHere.current = true;
    reportEnd();
  }, [reportEnd]);
  useEffect(() => {
    if (hasEnded && !endedHere.current) navigate(pageOf(), 'replace');
  }, [hasEnded, pageOf]);
  if (hadEnded) return <LoadingScreen />;
  const timer = (
    <section className="exam-lab-time" aria-label={t('run.left')}>
      {time}
    </section>
  );
  return (
    <OpenLab key={task.id} mode="exam" source={environment} task={task}>
      {(game, restart) =>
        game.session.level.task === undefined ? (
          <GameLayout
            game={game}
            onRestart={restart}
            aside={<ExamPanel game={game} onEnd={onEnd} />}
            // The sidebar scrolls or is hidden on small screens, so the timer goes above the objective.
            goal={
              <div className="exam-goal">
                {timer}
                <CurrentObjectiveBar game={game} />
              </div>
            }
            showsBriefing={game.session.frame().world.now === 0}
          />
        ) : (
          <TaskWorkspace game={game} status={timer}>
            <FinishButton game={game} onEnd={onEnd} />
            <BackToTasks />
          </TaskWorkspace>
        )
      }
    </OpenLab>
  );
}

interface PanelProps extends Pick<ExamLabScreenProps, 'onEnd'> {
  readonly game: Game;
}

/** The side panel with a link to the task list and a button that ends the lab. */
function ExamPanel({ game, onEnd }: PanelProps) {
  const { t } = useTranslation('exam');
  const isOver = useSessionValue(game.session, ({ goal }) => goal.outcome !== 'running');
  useEffect(() => {
    if (isOver) onEnd();
  }, [isOver, onEnd]);
  return (
    <section className="side-part" aria-labelledby="exam-strip">
      <h2 className="app-eyebrow" id="exam-strip">
        {t('run.where')}
      </h2>
      <Card className="exam-strip">
        {isOver && <p>{t('run.over')}</p>}
        <div className="app-row">
          <BackToTasks isNext={isOver} />
          {!isOver && <FinishButton game={game} onEnd={onEnd} />}
        </div>
      </Card>
    </section>
  );
}

function FinishButton({ game, onEnd }: PanelProps) {
  const { t } = useTranslation('exam');
  const { pageOf } = useExamPageContext();
  const [isEnding, setEnding] = useState(false);
  const keys = getLevelTextKeys(game.session.level.id);
  const finish = async () => {
    // A hosted exam accepts no further work on a finished lab, so save the last actions first.
    await game.flush();
    onEnd();
    navigate(pageOf());
  };
  return (
    <>
      <ActionButton size="small" onPress={() => setEnding(true)}>
        {t(`${keys}.endRoom`)}
      </ActionButton>
      {isEnding && (
        <ConfirmDialog
          title={t(`${keys}.endSure`)}
          body={t(`${keys}.endBody`)}
          confirm={t(`${keys}.endRoom`)}
          onCancel={() => setEnding(false)}
          onConfirm={() => void finish()}
        />
      )}
    </>
  );
}

function BackToTasks({ isNext = false }: { readonly isNext?: boolean }) {
  const { t } = useTranslation('exam');
  const { pageOf } = useExamPageContext();
  return (
    <LinkButton size="small" kind={isNext ? 'primary' : undefined} href={hrefOf(pageOf())}>
      {t('run.back')}
    </LinkButton>
  );
}
