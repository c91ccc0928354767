import type { ReactNode } from 'react';
import { DebriefView } from '../../play/debrief/debrief-view.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { openGradedLab } from './exam-labs.ts';
import { useExamPageContext } from './exam-page-context.ts';
import { TaskDebrief } from './task/graded-task.tsx';

export function LabDebrief(props: {
  readonly levelId: string;
  readonly save: unknown;
  /** A link back to the previous page. */
  readonly back: ReactNode;
}) {
  const { rooms, textOf } = useExamPageContext();
  const { save, levelId } = props;
  const session = useResolvedValue(() => openGradedLab(rooms, save, levelId), levelId);
  if (session === null) return <LoadingScreen />;
  if (session.level.task !== undefined)
    return <TaskDebrief session={session} title={textOf(levelId).title} back={props.back} />;
  return <DebriefView session={session} back={props.back} mode="exam" />;
}
