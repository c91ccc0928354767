import type { ReactNode } from 'react';
import { DebriefView } from '../debrief/debrief-view.tsx';
import { Loading } from '../shell/loading.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { useExamPlace } from './exam-place.ts';
import { openPastRoom } from './exam-rooms.ts';

export function PastRoom(props: {
  readonly levelId: string;
  readonly save: unknown;
  /** A link back to the previous page. */
  readonly back: ReactNode;
}) {
  const { rooms } = useExamPlace();
  const { save, levelId } = props;
  const session = usePromise(() => openPastRoom(rooms, save, levelId), levelId);
  if (session === null) return <Loading />;
  return <DebriefView session={session} back={props.back} />;
}
