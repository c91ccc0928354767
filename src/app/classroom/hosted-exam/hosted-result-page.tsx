import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { awardsCertificate, type ExamResultAmendments, type HostedExamResult } from '#exam';
import type { CompiledLevel } from '#levels';
import { usePolling } from '../../platform/api/use-polling.ts';
import type { Route } from '../../platform/routes/route.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { CertificatePage } from '../../study/exam/certificate.tsx';
import { activityTextKeys } from '../../study/exam/exam-summary.ts';
import { ResultView } from '../../study/exam/result-view.tsx';
import { CourseLink } from './course-link.tsx';
import { HostedCertificateSheet } from './hosted-exam-certificate.tsx';
import type { HostedExamClient } from './hosted-exam-client.ts';
import { HostedExamProvider } from './hosted-exam-provider.tsx';
import { fetchPendingResultState, PendingResultPage, type PendingResultState } from './pending-result.tsx';
import { TaskAppealPanel } from './task-appeal.tsx';

/** How often to check whether the result has changed. */
const POLL_MS = 10_000;
/** How often to poll while the exam is being graded. */
const GRADING_POLL_MS = 1000;

interface HostedResultProps {
  readonly client: HostedExamClient;
  readonly pin: string;
  /** The subpage: `certificate`, a lab's level ID, or null for the result itself. */
  readonly part: string | null;
}

/** Shows a hosted exam's result, which can change if the instructor withdraws a question. */
export function HostedResultPage({ client, pin, part }: HostedResultProps) {
  const { data = GRADING, refresh } = usePolling<ResultState>(
    client,
    (previous) => fetchResultState(client, previous),
    getPollMs,
  );
  const { known, pending } = data;
  const { facts, now } = useStore(client.record);
  if (known === null) return <PendingResultPage client={client} pending={pending} />;
  const { result, news } = known;
  const { evidence, items, objectives, skippedTasks } = result;
  const { exam } = facts;
  const levelOf = (id: string) =>
    (evidence.rooms[id] as { readonly level?: CompiledLevel } | undefined)?.level ??
    skippedTasks.find((task) => task.id === id);
  const partOf = (...path: readonly string[]): Route => ({
    screen: 'class',
    pin,
    ...(path.length === 0 ? {} : { path }),
  });
  return (
    <HostedExamProvider
      client={client}
      pin={pin}
      exam={exam}
      questions={items}
      objectives={objectives}
      levelOf={levelOf}
    >
      {part === 'certificate' && awardsCertificate(evidence) ? (
        <CertificatePage back={partOf()}>
          <HostedCertificateSheet
            exam={exam}
            name={evidence.version === 2 ? evidence.held.candidate : facts.name}
            center={now.session?.center ?? ''}
            code={result.code}
            points={evidence.result.points}
            finishedAt={evidence.finishedAt}
          />
        </CertificatePage>
      ) : (
        <ResultView
          evidence={evidence}
          partOf={partOf}
          part={part !== null && part in evidence.rooms ? part : null}
          missing={null}
          actions={facts.coursePin !== undefined && <CourseLink pin={facts.coursePin} />}
          lead={<ResultNotices client={client} result={result} />}
          below={(task) => (
            <TaskAppealPanel
              key={task}
              client={client}
              task={task}
              resultUpdate={news}
              isExcluded={evidence.version === 2 && evidence.held.withdrawn.includes(task)}
              onSubmitted={refresh}
            />
          )}
        />
      )}
    </HostedExamProvider>
  );
}

interface LoadedResult {
  readonly result: HostedExamResult<CompiledLevel>;
  readonly news: ExamResultAmendments;
}

interface ResultState {
  readonly known: LoadedResult | null;
  readonly pending: PendingResultState;
}

const GRADING: ResultState = { known: null, pending: { kind: 'grading' } };

const getPollMs = ({ known, pending } = GRADING): number =>
  known === null && pending.kind === 'grading' ? GRADING_POLL_MS : POLL_MS;

/** Downloads the result only if it has changed. After a failed request, the previous state remains. */
async function fetchResultState(client: HostedExamClient, previous = GRADING): Promise<ResultState> {
  const news = await client.resultUpdate();
  if (!news.ok)
    return { ...previous, pending: (await fetchPendingResultState(client, news.error)) ?? previous.pending };
  const response = previous.known?.result.code === news.value.code ? null : await client.result();
  const result = response?.ok ? response.value : previous.known?.result;
  return result === undefined ? previous : { ...previous, known: { result, news: news.value } };
}

/**
 * Notifies the candidate of answers that arrived too late, and of regrading since they last saw the result.
 */
function ResultNotices({
  client,
  result,
}: {
  readonly client: HostedExamClient;
  readonly result: HostedExamResult;
}) {
  const { t } = useTranslation('exam');
  const { seen, now, facts } = useStore(client.record);
  useHeadingFocus();
  const { code } = result;
  useEffect(() => {
    if (seen === null) void client.markResultSeen(code);
  }, [client, seen, code]);
  return (
    <>
      {seen !== null && seen !== code && (
        <div className="app-notice" role="status">
          <p>{t(activityTextKeys(facts.exam)('held.changed'))}</p>
          <ActionButton size="small" onPress={() => void client.markResultSeen(code)}>
            {t('held.seen')}
          </ActionButton>
        </div>
      )}
      {now.late > 0 && <p className="app-notice">{t('held.late')}</p>}
    </>
  );
}
