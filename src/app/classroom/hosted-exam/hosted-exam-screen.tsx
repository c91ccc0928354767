import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { ExamAttemptView } from '../../study/exam/exam-tasks.tsx';
import { AnnouncementBar } from './announcement-bar.tsx';
import { type HostedExamClient, openHostedExamClient } from './hosted-exam-client.ts';
import { HostedExamProvider } from './hosted-exam-provider.tsx';
import { HostedResultPage } from './hosted-result-page.tsx';
import { Lobby, SubmittingPage } from './lobby.tsx';
import { preloadTaskModules } from './preload.ts';
import '../../study/exam/exam.css';

interface HostedExamScreenProps {
  readonly pin: string;
  readonly token: string;
  readonly path: readonly string[];
  /** Called if the seat was deleted or reassigned to another computer. */
  readonly onSeatLost: () => void;
  /** Called if the server cannot be reached and there is no local copy of the exam. */
  readonly onNoServer: () => void;
}

/** Shows a hosted exam, from the lobby through to the result. */
export function HostedExamScreen({ pin, token, path, onSeatLost, onNoServer }: HostedExamScreenProps) {
  const services = useServices();
  const [held, setHeld] = useState<HostedExamClient | null>(null);
  const [replacements, setReplacements] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the callbacks change on every render
  useEffect(() => {
    let isActive = true;
    let close = () => {};
    const onOver = (isReplaced: boolean) => {
      if (!isActive) return;
      if (!isReplaced) return onSeatLost();
      setHeld(null);
      setReplacements((count) => count + 1);
    };
    void openHostedExamClient(services, pin, token, onOver).then((opened) => {
      if (!opened.ok) return isActive && (opened.error.code === 'noServer' ? onNoServer() : onSeatLost());
      close = () => opened.value.close();
      if (isActive) setHeld(opened.value);
      else close();
    });
    return () => {
      isActive = false;
      close();
    };
  }, [services, pin, token, replacements]);
  useHiddenNavigation(held === null);
  if (held === null) return <LoadingScreen />;
  return (
    <>
      <AnnouncementBar client={held} />
      <CurrentPage client={held} pin={pin} path={path} />
    </>
  );
}

function CurrentPage(props: {
  readonly client: HostedExamClient;
  readonly pin: string;
  readonly path: readonly string[];
}) {
  const { client, pin, path } = props;
  const { now, facts } = useStore(client.record);
  const paper = useStore(client.paper);
  const clock = useStore(client.clock);
  const attempt = client.attempt();
  useEffect(() => {
    if (paper !== null) preloadTaskModules(paper).catch(() => {});
  }, [paper]);
  const hasResult = now.isOver && now.begunAt !== null;
  useHiddenNavigation(!hasResult);
  if (hasResult) return <HostedResultPage client={client} pin={pin} part={path[0] ?? null} />;
  if (attempt === null || paper === null || now.endsAt === null) return <Lobby client={client} />;
  if (attempt.finishedAt !== null) return <SubmittingPage client={client} />;
  return (
    <HostedExamProvider client={client} pin={pin} exam={facts.exam} questions={paper.items} objectives={[]}>
      <ExamAttemptView
        attempt={attempt}
        remainingMs={Math.max(0, now.endsAt - clock)}
        isInLab={path[0] === 'room'}
        act={client.dispatch}
        note={<OfflineNotice client={client} />}
      />
    </HostedExamProvider>
  );
}

/** When offline, tells the candidate that they can keep working and that their answers will be sent later. */
function OfflineNotice({ client }: { readonly client: HostedExamClient }) {
  const { t } = useTranslation('exam');
  const isOnline = useStore(client.isOnline);
  return (
    <p className="exam-line" role="status">
      {!isOnline && t('held.goOn')}
    </p>
  );
}
