import type { ReactNode } from 'react';
import { DebriefView } from '../debrief/debrief-view.tsx';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { useExamEnvironment } from './exam-environment.ts';
import { openGradedLab } from './exam-labs.ts';

export function LabDebrief(props: {
  readonly levelId: string;
  readonly save: unknown;
  /** A link back to the previous page. */
  readonly back: ReactNode;
}) {
  const { rooms } = useExamEnvironment();
  const { save, levelId } = props;
  const session = usePromise(() => openGradedLab(rooms, save, levelId), levelId);
  if (session === null) return <LoadingScreen />;
  return <DebriefView session={session} back={props.back} />;
}
