import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ExamAction, type ExamAttempt, type ExamTask, isTaskComplete } from '#exam';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField } from '../../shell/controls/choice.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { QuestionView } from '../questions/question.tsx';
import { useExamPageContext } from './exam-page-context.ts';
import { activityTextKeys, getLevelTextKeys } from './exam-summary.ts';

/** Shows the current task, the task navigation and the exit controls. */
export function CurrentTaskPage(props: {
  readonly attempt: ExamAttempt;
  readonly task: ExamTask;
  readonly time: ReactNode;
  readonly act: (act: ExamAction) => void;
}) {
  const { t } = useTranslation('exam');
  const { exam, items, wayOut } = useExamPageContext();
  const { attempt, task, time, act } = props;
  const { now, tasks } = attempt;
  const heading = useRef<HTMLHeadingElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: focuses the heading when the task changes
  useEffect(() => heading.current?.focus(), [now]);
  const keyOf = activityTextKeys(exam);
  const [isEnding, setEnding] = useState(false);
  const incomplete = tasks.flatMap((task, index) => (isTaskComplete(task, items) ? [] : [index + 1]));
  const item = items.find(({ id }) => id === task.id);
  const goTo = (next: number) => act({ act: 'goTo', task: next });
  return (
    <div className="app-screen">
      <main className="app-page exam" id="main" tabIndex={-1}>
        <header className="exam-head">
          <p>{t('run.task', { number: now + 1, all: tasks.length })}</p>
          {time}
        </header>
        <Card className="exam-task">
          <ErrorBoundary key={task.id} name={t('run.name', { number: now + 1 })}>
            {task.kind === 'room' ? (
              <LabIntro task={task} heading={heading} act={act} />
            ) : item === undefined ? (
              <h1 ref={heading} tabIndex={-1}>
                {t('result.gone')}
              </h1>
            ) : (
              <QuestionView
                item={item}
                seed={attempt.seed}
                heading={heading}
                answer={task.answer}
                isExplained={false}
                onAnswer={(answer) => act({ act: 'answer', answer })}
              />
            )}
          </ErrorBoundary>
          <CheckboxField checked={task.isFlagged} onChange={(isFlagged) => act({ act: 'flag', isFlagged })}>
            {t('run.flag')}
          </CheckboxField>
          <div className="app-row">
            <ActionButton isDisabled={now === 0} onPress={() => goTo(now - 1)}>
              {t('run.before')}
            </ActionButton>
            <ActionButton
              kind={task.kind === 'item' || isTaskComplete(task, items) ? 'primary' : undefined}
              isDisabled={now === tasks.length - 1}
              onPress={() => goTo(now + 1)}
            >
              {t('run.next')}
            </ActionButton>
          </div>
        </Card>
        <TaskList tasks={tasks} currentIndex={now} onTask={goTo} />
        <div className="app-row">
          <ActionButton onPress={() => setEnding(true)}>{t(keyOf('run.finish'))}</ActionButton>
          {wayOut !== null && (
            <LinkButton kind="quiet" href={hrefOf(wayOut)}>
              {t('run.leave')}
            </LinkButton>
          )}
          {isEnding && (
            <ConfirmDialog
              title={t(keyOf('run.sure'))}
              body={
                incomplete.length === 0
                  ? t('run.allDone')
                  : t('run.undone', { count: incomplete.length, tasks: incomplete.join(', ') })
              }
              confirm={t(keyOf('run.finish'))}
              onCancel={() => setEnding(false)}
              onConfirm={() => act({ act: 'finish' })}
            />
          )}
        </div>
      </main>
    </div>
  );
}

/** Shows the summary of a lab or performance task, and a button that opens it. */
function LabIntro(props: {
  readonly task: Extract<ExamTask, { kind: 'room' }>;
  readonly heading: RefObject<HTMLHeadingElement | null>;
  readonly act: (act: ExamAction) => void;
}) {
  const { t } = useTranslation('exam');
  const { pageOf, textOf } = useExamPageContext();
  const { task, heading, act } = props;
  const { title, summary, minutes } = textOf(task.id);
  const keys = getLevelTextKeys(task.id);
  return (
    <>
      <h1 ref={heading} tabIndex={-1}>
        {title}
      </h1>
      <p className="app-text">{keys === 'task' ? t('task.intro') : summary}</p>
      {minutes !== undefined && <p className="exam-quiet">{t('run.minutes', { minutes })}</p>}
      {task.endedAt === null ? (
        <div>
          <ActionButton
            kind="primary"
            onPress={() => {
              act({ act: 'beginRoom' });
              navigate(pageOf('room'));
            }}
          >
            {t(task.begunAt === null ? `${keys}.enter` : `${keys}.goOn`)}
          </ActionButton>
        </div>
      ) : (
        <p>{t(`${keys}.ended`)}</p>
      )}
    </>
  );
}

function TaskList(props: {
  readonly tasks: readonly ExamTask[];
  readonly currentIndex: number;
  readonly onTask: (task: number) => void;
}) {
  const { t } = useTranslation('exam');
  const { items } = useExamPageContext();
  return (
    <nav aria-label={t('run.tasks')}>
      <ol className="exam-tasks">
        {props.tasks.map((task, index) => {
          const labelParts = [
            t('run.name', { number: index + 1 }),
            ...(task.kind === 'room' ? [t(`${getLevelTextKeys(task.id)}.isRoom`)] : []),
            t(isTaskComplete(task, items) ? 'run.done' : 'run.open'),
            ...(task.isFlagged ? [t('run.flagged')] : []),
          ];
          return (
            <li key={task.id}>
              <ActionButton
                data-done={isTaskComplete(task, items)}
                data-flagged={task.isFlagged}
                aria-current={index === props.currentIndex ? 'step' : undefined}
                aria-label={labelParts.join(', ')}
                onPress={() => props.onTask(index)}
              >
                {index + 1}
              </ActionButton>
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
