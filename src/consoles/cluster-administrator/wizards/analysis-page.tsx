import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { AnalysisTask } from '#domain/selectors';
import {
  Button,
  Dialog,
  Icon,
  isMotionReduced,
  ProgressBar,
  TaskList,
  TextField,
  useRetainedState,
} from '#ui';
import { countLeafAnalysisTasks, getWorstStatus, revealAnalysisTasks } from '../model/analysis-tasks.ts';
import {
  analysisLabel,
  findTask,
  formatAnalysisLogLines,
  getFindingAdvice,
  toTaskListItems,
} from './analysis-text.ts';

const STEP_MS = 140;
const resultIcons = { ok: 'ok', warning: 'event-warning', error: 'event-error' } as const;

/** The findings of a configuration analysis and the number revealed so far. */
export interface AnalysisProgress {
  readonly tasks: readonly AnalysisTask[];
  readonly done: number;
  readonly isDone: boolean;
  readonly restart: () => void;
}

/**
 * Runs the analysis when `isShown` becomes true. The findings are computed immediately and then revealed one
 * at a time.
 */
export function useAnalysis(isShown: boolean, analyze: () => readonly AnalysisTask[]): AnalysisProgress {
  const [run, setRun] = useRetainedState<{ tasks: readonly AnalysisTask[]; done: number } | null>(
    'analysis.run',
    null,
  );
  const [wasShown, setWasShown] = useState(false);
  if (isShown !== wasShown) {
    setWasShown(isShown);
    if (isShown) setRun(start(analyze()));
  }
  const tasks = run?.tasks ?? [];
  const done = run?.done ?? 0;
  const isDone = run !== null && done >= countLeafAnalysisTasks(tasks);
  const isRunning = isShown && run !== null && !isDone;
  useEffect(() => {
    if (!isRunning) return;
    const timer = window.setInterval(
      () => setRun((before) => (before === null ? null : { ...before, done: before.done + 1 })),
      STEP_MS,
    );
    return () => window.clearInterval(timer);
  }, [isRunning, setRun]);
  return { tasks, done, isDone, restart: () => setRun(start(analyze())) };
}

function start(tasks: readonly AnalysisTask[]) {
  return { tasks, done: isMotionReduced() ? countLeafAnalysisTasks(tasks) : 0 };
}

/** The content of the Analyzing Configuration page (U-21). */
export function AnalysisPage({ run }: { run: AnalysisProgress }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const [selected, setSelected] = useState<string | null>(null);
  const [shown, setShown] = useState<'log' | 'details' | null>(null);
  const { tasks, done, isDone } = run;
  const total = countLeafAnalysisTasks(tasks);
  const task = selected === null ? null : findTask(tasks, selected);
  return (
    <div className="wizard-analysis">
      <TaskList
        label={t('analysis.tasks')}
        tasks={toTaskListItems(t, revealAnalysisTasks(tasks, done))}
        selectedId={selected}
        onSelect={setSelected}
        onOpen={(id) => {
          setSelected(id);
          setShown('details');
        }}
      />
      <ProgressBar
        label={t('analysis.progress')}
        isLabelHidden
        value={total === 0 ? 1 : Math.min(1, done / total)}
      />
      <p className="wizard-note" aria-live="polite">
        {isDone ? <Icon name={resultIcons[getWorstStatus(tasks)]} /> : null}
        <span>{isDone ? t(`analysis.result.${getWorstStatus(tasks)}`) : t('analysis.running')}</span>
      </p>
      <div className="wizard-buttons">
        <Button isDisabled={!isDone} onPress={() => setShown('log')}>
          {t('button.viewLog')}
        </Button>
        <Button
          isDisabled={!isDone || task === null}
          reason={isDone ? t('analysis.selectTask') : undefined}
          onPress={() => setShown('details')}
        >
          {t('button.details')}
        </Button>
        <Button isDisabled={!isDone} onPress={run.restart}>
          {t('button.reanalyze')}
        </Button>
      </div>
      {shown === 'log' ? (
        <LogDialog lines={formatAnalysisLogLines(tasks)} onClose={() => setShown(null)} />
      ) : null}
      {shown === 'details' && task !== null ? (
        <Dialog
          title={t('analysis.detailsTitle')}
          width={28}
          onClose={() => setShown(null)}
          onSubmit={() => setShown(null)}
          buttons={
            <Button type="submit" isDefault>
              {t('button.close')}
            </Button>
          }
        >
          <p className="wizard-strong">{analysisLabel(task)}</p>
          <p>{getFindingAdvice(t, task) ?? t(`analysis.result.${task.status}`)}</p>
        </Dialog>
      ) : null}
    </div>
  );
}

/** The View Log dialog of the New Server Cluster and Add Nodes wizards, which shows the given log lines. */
export function LogDialog({ lines, onClose }: { lines: readonly string[]; onClose: () => void }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <Dialog
      title={t('analysis.logTitle')}
      width={34}
      onClose={onClose}
      buttons={
        <Button isDefault onPress={onClose}>
          {t('button.close')}
        </Button>
      }
    >
      <TextField label={t('analysis.log')} value={lines.join('\n')} rows={12} isReadOnly isMono />
    </Dialog>
  );
}
