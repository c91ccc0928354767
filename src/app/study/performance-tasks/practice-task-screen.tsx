import { loadTask } from 'virtual:performance-tasks';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { gradeTask, type TaskResult } from '#session';
import type { Game } from '../../game/game.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import type { CrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog, DialogActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import type { LabSource } from '../exam/exam-labs.ts';
import { OpenLab } from '../exam/open-lab.tsx';
import { TaskResultView } from '../exam/task/task-result.tsx';
import { TaskWorkspace } from '../exam/task/task-workspace.tsx';
import { taskRoute } from './task-route.ts';

const PRACTICE_SEED = 1;

const keyOf = (id: string): string => `task-run:${id}`;

interface PracticeTaskProps {
  readonly id: string;
  /** The task that follows in the list, if any. */
  readonly nextId: string | undefined;
  readonly solved: CrossTabStore<readonly string[]>;
}

/** An untimed performance task. The run is saved, so the trainee can leave and continue later. */
export function PracticeTaskScreen(props: PracticeTaskProps) {
  const { id } = props;
  const source: LabSource = {
    rooms: { load: loadTask, keyOf },
    pageOf: (...page) => (page.length === 0 ? taskRoute() : taskRoute(id)),
  };
  return (
    <OpenLab key={id} mode="task" source={source} task={{ id, seed: PRACTICE_SEED }}>
      {(game, restart) => <PracticeTask {...props} game={game} onRestart={restart} />}
    </OpenLab>
  );
}

function PracticeTask(props: PracticeTaskProps & { readonly game: Game; readonly onRestart: () => void }) {
  const { t } = useTranslation(['exam', 'app']);
  const { id, nextId, solved, game, onRestart } = props;
  const [result, setResult] = useState<TaskResult | null>(null);
  const [isRestarting, setRestarting] = useState(false);
  const check = () => {
    const graded = gradeTask(game.session);
    if (graded.isSolved) void solved.change((ids) => [...new Set([...ids, id])]);
    setResult(graded);
  };
  return (
    <TaskWorkspace game={game}>
      <ActionButton kind="primary" onPress={check}>
        {t('task.check')}
      </ActionButton>
      <ActionButton onPress={() => setRestarting(true)}>{t('task.restart')}</ActionButton>
      <LinkButton kind="quiet" href={hrefOf(taskRoute())}>
        {t('task.toList')}
      </LinkButton>
      {isRestarting && (
        <ConfirmDialog
          title={t('task.restartSure')}
          body={t('task.restartBody')}
          confirm={t('task.restart')}
          onCancel={() => setRestarting(false)}
          onConfirm={onRestart}
        />
      )}
      {result !== null && (
        <ModalDialog
          title={t(result.isSolved ? 'task.passed' : 'task.failed')}
          size="wide"
          onClose={() => setResult(null)}
        >
          <TaskResultView level={game.session.level} result={result} />

          <DialogActions>
            <ActionButton onPress={() => setResult(null)}>
              {t(result.isSolved ? 'app:shell.close' : 'task.keepWorking')}
            </ActionButton>
            {result.isSolved ? (
              <LinkButton
                kind="primary"
                href={hrefOf(nextId === undefined ? taskRoute() : taskRoute(nextId))}
              >
                {t(nextId === undefined ? 'task.toList' : 'task.next')}
              </LinkButton>
            ) : (
              <ActionButton onPress={onRestart}>{t('task.restart')}</ActionButton>
            )}
          </DialogActions>
        </ModalDialog>
      )}
    </TaskWorkspace>
  );
}
