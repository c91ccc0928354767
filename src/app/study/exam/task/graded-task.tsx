import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { gradeTask, type Session } from '#session';
import { Card } from '../../../shell/controls/card.tsx';
import { TaskResultView } from './task-result.tsx';

/** Shows the situation and the result of a performance task that a candidate submitted. */
export function GradedTask({ session }: { readonly session: Session }) {
  const { t, i18n } = useTranslation('exam');
  const result = useMemo(() => gradeTask(session), [session]);
  return (
    <div className="task-result">
      <p>
        <strong>{t(result.isSolved ? 'task.passed' : 'task.failed')}</strong>
      </p>
      <p>{selectTranslation(session.level.texts, i18n.language)?.summary}</p>
      <TaskResultView level={session.level} result={result} />
    </div>
  );
}

/** The debrief of a performance task in a graded exam. */
export function TaskDebrief(props: {
  readonly session: Session;
  readonly title: string;
  readonly back: ReactNode;
}) {
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{props.title}</h1>
          {props.back}
        </header>
        <Card className="task-debrief">
          <GradedTask session={props.session} />
        </Card>
      </main>
    </div>
  );
}
