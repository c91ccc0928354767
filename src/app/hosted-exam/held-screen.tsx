import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ExamTasks } from '../exam/exam-tasks.tsx';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import { useStore } from '../store/external-store.ts';
import { type HeldExam, openHeld } from './held-exam.ts';
import { HeldPlace } from './held-place.tsx';
import { HeldResultPage } from './held-result.tsx';
import { HandingIn, Lobby } from './lobby.tsx';
import { preloadTasks } from './preload.ts';
import '../exam/exam.css';

interface HeldScreenProps {
  readonly pin: string;
  readonly token: string;
  readonly path: readonly string[];
  /** Called if the seat was deleted or reassigned to another computer. */
  readonly onOver: () => void;
  /** Called if the server cannot be reached and there is no local copy of the exam. */
  readonly onNoServer: () => void;
}

/** Shows a hosted exam, from the lobby through to the result. */
export function HeldScreen({ pin, token, path, onOver, onNoServer }: HeldScreenProps) {
  const services = useServices();
  const [held, setHeld] = useState<HeldExam | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the callbacks change on every render
  useEffect(() => {
    let isWanted = true;
    let close = () => {};
    void openHeld(services, pin, token, () => isWanted && onOver()).then((opened) => {
      if (!opened.ok) return isWanted && (opened.error.code === 'noServer' ? onNoServer() : onOver());
      close = () => opened.value.close();
      if (isWanted) setHeld(opened.value);
      else close();
    });
    return () => {
      isWanted = false;
      close();
    };
  }, [services, pin, token]);
  return held === null ? <Loading /> : <Held held={held} pin={pin} path={path} />;
}

function Held(props: { readonly held: HeldExam; readonly pin: string; readonly path: readonly string[] }) {
  const { held, pin, path } = props;
  const { now, facts } = useStore(held.record);
  const paper = useStore(held.paper);
  const clock = useStore(held.clock);
  const sitting = held.sitting();
  useEffect(() => {
    if (paper !== null) preloadTasks(paper).catch(() => {});
  }, [paper]);
  if (now.isOver && now.begunAt !== null)
    return <HeldResultPage held={held} pin={pin} part={path[0] ?? null} />;
  if (sitting === null || paper === null || now.endsAt === null) return <Lobby held={held} />;
  if (sitting.finishedAt !== null) return <HandingIn held={held} />;
  return (
    <HeldPlace held={held} pin={pin} exam={facts.exam} items={paper.items} objectives={[]}>
      <ExamTasks
        sitting={sitting}
        leftMs={Math.max(0, now.endsAt - clock)}
        isInRoom={path[0] === 'room'}
        act={held.act}
        note={<LineState held={held} />}
      />
    </HeldPlace>
  );
}

/** When offline, tells the candidate that they can keep working and that their answers will be sent later. */
function LineState({ held }: { readonly held: HeldExam }) {
  const { t } = useTranslation('exam');
  const isUp = useStore(held.isUp);
  return (
    <p className="exam-line" role="status">
      {!isUp && t('held.goOn')}
    </p>
  );
}
