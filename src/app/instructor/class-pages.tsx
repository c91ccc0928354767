import type { TrainerView } from '../routes/route.ts';
import { Loading } from '../shell/loading.tsx';
import { ClassDebrief } from './class-debrief.tsx';
import { ClassDesks } from './class-desks.tsx';
import { ExamDesk } from './exam/exam-desk.tsx';
import { FollowDesk, SeatDebrief } from './follow-desk.tsx';
import { NoClass } from './no-class.tsx';
import { Projector } from './projector.tsx';
import { useClass } from './use-class.ts';

/** Routes to a class's dashboard, a single desk, the debrief or the projector view. */
export function ClassPages({ classId, view }: { readonly classId: string; readonly view: TrainerView }) {
  if (view === 'exam') return <ExamDesk classId={classId} />;
  if (typeof view === 'string') return <WholeClass classId={classId} view={view} />;
  const place = { classId, seatId: view.seat };
  return view.isPast ? (
    <SeatDebrief key={view.seat} {...place} attempt={view.attempt} />
  ) : (
    <FollowDesk key={view.seat} {...place} />
  );
}

function WholeClass(props: {
  readonly classId: string;
  readonly view: Exclude<Extract<TrainerView, string>, 'exam'>;
}) {
  const { classId, view } = props;
  const { now, problem } = useClass(classId, view !== 'debrief');
  if (now === null && problem === null) return <Loading />;
  if (now === null || problem?.code === 'noClass') return <NoClass problem={problem} />;
  if (view === 'debrief') return <ClassDebrief now={now} />;
  if (view === 'projector') return <Projector now={now} />;
  return <ClassDesks now={now} problem={problem} />;
}
