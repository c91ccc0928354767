import { type ReactNode, useCallback, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamAction, ExamAttempt } from '#exam';
import { formatClock } from '#i18n';
import { lazyView } from '#ui';
import { announce } from '../../shell/announcements.ts';
import { CurrentTaskPage } from './current-task-page.tsx';

/** The remaining times that are announced to screen readers. */
const ANNOUNCE_AT_MINUTES: readonly number[] = [10, 5, 1];

const ExamLabScreen = lazyView(async () => (await import('./exam-lab-screen.tsx')).ExamLabScreen);

/** Shows an exam in progress with its timer: either the open lab, or the current task and the task list. */
export function ExamAttemptView(props: {
  readonly attempt: ExamAttempt;
  readonly remainingMs: number;
  readonly isInLab: boolean;
  readonly act: (act: ExamAction) => void;
  /** A status message to show next to the timer. */
  readonly note?: ReactNode;
}) {
  const { attempt, remainingMs, isInLab, act, note } = props;
  const onLabEnd = useCallback(() => act({ act: 'endRoom' }), [act]);
  const task = attempt.tasks[attempt.now];
  const time = (
    <>
      {note}
      <TimeLeft remainingMs={remainingMs} />
    </>
  );
  if (task === undefined) return null;
  if (isInLab && task.kind === 'room' && task.begunAt !== null)
    return <ExamLabScreen key={task.id} task={task} time={time} onEnd={onLabEnd} />;
  return <CurrentTaskPage attempt={attempt} task={task} time={time} act={act} />;
}

/** Shows the remaining time, and announces it to screen readers at each of `ANNOUNCE_AT_MINUTES`. */
function TimeLeft({ remainingMs }: { readonly remainingMs: number }) {
  const { t } = useTranslation('exam');
  const minutes = Math.ceil(remainingMs / 60_000);
  const before = useRef(minutes);
  useEffect(() => {
    if (minutes < before.current && ANNOUNCE_AT_MINUTES.includes(minutes))
      announce(t('run.leftIs', { count: minutes }));
    before.current = minutes;
  }, [minutes, t]);
  return (
    <p className="exam-time" data-short={minutes <= 5}>
      {t('run.left')} <strong>{formatClock(remainingMs)}</strong>
    </p>
  );
}
