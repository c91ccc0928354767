import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { HeldResult, ResultNews } from '#exam';
import type { CompiledLevel } from '#levels';
import { ResultView } from '../exam/result-view.tsx';
import type { Route } from '../routes/route.ts';
import { useStore } from '../store/external-store.ts';
import { Appealing } from './appealing.tsx';
import { useHeadingFocus } from './heading-focus.ts';
import { HeldCertificate } from './held-certificate.tsx';
import type { HeldExam } from './held-exam.ts';
import { HeldPlace } from './held-place.tsx';
import { type Pending, PendingResult, pendingState } from './pending-result.tsx';

/** How often to check whether the result has changed. */
const LOOK_EVERY_MS = 10_000;
/** How often to poll while the exam is being graded. */
const WAIT_MS = 1000;

interface HeldResultProps {
  readonly held: HeldExam;
  readonly pin: string;
  /** The subpage: `certificate`, a lab's level ID, or null for the result itself. */
  readonly part: string | null;
}

/** Shows a hosted exam's result, which can change if the instructor withdraws a question. */
export function HeldResultPage({ held, pin, part }: HeldResultProps) {
  const { t } = useTranslation('exam');
  const { known, pending, look } = useResult(held);
  if (known === null) return <PendingResult held={held} pending={pending} />;
  const { result, news } = known;
  const { evidence, items, objectives } = result;
  const { exam } = held.record.get().facts;
  const levelOf = (id: string) =>
    (evidence.rooms[id] as { readonly level?: CompiledLevel } | undefined)?.level;
  const partOf = (...path: readonly string[]): Route => ({
    screen: 'class',
    pin,
    ...(path.length === 0 ? {} : { path }),
  });
  return (
    <HeldPlace held={held} pin={pin} exam={exam} items={items} objectives={objectives} levelOf={levelOf}>
      {part === 'certificate' && evidence.result.isPassed ? (
        <HeldCertificate result={result} back={partOf()} />
      ) : (
        <ResultView
          evidence={evidence}
          partOf={partOf}
          part={part !== null && part in evidence.rooms ? part : null}
          missing={null}
          back={{ page: { screen: 'course', unknown: null }, text: t('held.course') }}
          lead={<News held={held} result={result} />}
          below={(task) => (
            <Appealing
              key={task}
              held={held}
              task={task}
              news={news}
              isExcluded={evidence.version === 2 && evidence.held.withdrawn.includes(task)}
              onSaid={look}
            />
          )}
        />
      )}
    </HeldPlace>
  );
}

interface Known {
  readonly result: HeldResult;
  readonly news: ResultNews;
}

/** Fetches the result and polls for changes. `look` refreshes it immediately. */
function useResult(held: HeldExam): {
  readonly known: Known | null;
  readonly pending: Pending;
  readonly look: () => void;
} {
  const [known, setKnown] = useState<Known | null>(null);
  const [pending, setPending] = useState<Pending>({ kind: 'grading' });
  const [round, setRound] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: changing `round` triggers a refresh
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isWanted = true;
    let result: HeldResult | null = null;
    const ask = async () => {
      const news = await held.resultNews();
      if (news.ok && result?.code !== news.value.code) {
        const answer = await held.result();
        result = answer.ok ? answer.value : result;
      }
      const waiting = news.ok ? null : await pendingState(held, news.error);
      if (!isWanted) return;
      if (waiting !== null) setPending(waiting);
      if (news.ok && result !== null) setKnown({ result, news: news.value });
      timer = setTimeout(() => void ask(), result === null && waiting === null ? WAIT_MS : LOOK_EVERY_MS);
    };
    void ask();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [held, round]);
  return { known, pending, look: () => setRound((count) => count + 1) };
}

/** Notifies the candidate of late submissions, and of any regrading since they last saw the result. */
function News({ held, result }: { readonly held: HeldExam; readonly result: HeldResult }) {
  const { t } = useTranslation('exam');
  const { seen, now } = useStore(held.record);
  useHeadingFocus();
  const { code } = result;
  useEffect(() => {
    if (seen === null) void held.noteSeen(code);
  }, [held, seen, code]);
  return (
    <>
      {seen !== null && seen !== code && (
        <div className="app-notice" role="status">
          <p>{t('held.changed')}</p>
          <button
            type="button"
            className="app-button"
            data-size="small"
            onClick={() => void held.noteSeen(code)}
          >
            {t('held.seen')}
          </button>
        </div>
      )}
      {now.late > 0 && <p className="app-notice">{t('held.late', { count: now.late })}</p>}
    </>
  );
}
