import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countScoredUsers } from '#domain/selectors';
import { minutes } from '#kernel';
import { countTrials } from '#report';
import { forkForFailureTest, type Session, sortTrials, TRIAL_LIMIT_MS, type Trial } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { FailureTable } from './failure-table.tsx';
import { FailureWatch } from './failure-watch.tsx';
import { type FailureTestProgress, startFailureTest } from './start-failure-test.ts';

/** Tests a world, lists the results as they arrive, and plays the selected one. */
export function FailureTestPanel({ session, world }: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('failure-test');
  const fork = useMemo(() => forkForFailureTest(world), [world]);
  if (countScoredUsers(fork) === 0) return <p className="app-notice">{t('noUsers')}</p>;
  return <Results session={session} fork={fork} />;
}

function useFailureTest(fork: World) {
  const [progress, setProgress] = useState<FailureTestProgress>({ status: 'running', trials: [], total: 0 });
  const stop = useRef(() => {});
  const start = useCallback(() => {
    stop.current = startFailureTest(fork, setProgress);
  }, [fork]);
  useEffect(() => {
    start();
    return () => stop.current();
  }, [start]);
  const cancel = () => {
    stop.current();
    setProgress((current) => ({ ...current, status: 'canceled' }));
  };
  return { ...progress, start, cancel };
}

function Results({ session, fork }: { readonly session: Session; readonly fork: World }) {
  const { t } = useTranslation('failure-test');
  const { status, trials, total, start, cancel } = useFailureTest(fork);
  const [selected, setSelected] = useState<Trial | null>(null);
  const counts = countTrials(trials, total);
  const isRunning = status === 'running';
  return (
    <div className="failure-test">
      <div className="failure-layout">
        <div className="failure-results">
          <div className="failure-status">
            {/* Only the final result is announced. */}
            <p>
              {isRunning && t('progress', counts)}
              <span role="status">{!isRunning && t(status === 'finished' ? 'summary' : status, counts)}</span>
            </p>
            <ActionButton size="small" onPress={isRunning ? cancel : start}>
              {t(isRunning ? 'cancel' : 'again')}
            </ActionButton>
          </div>
          <p className="failure-lead">{t('lead', { minutes: TRIAL_LIMIT_MS / minutes(1) })}</p>
          {Object.keys(fork.ledger.open).length > 0 && <p className="app-notice">{t('existingOutage')}</p>}
          <div className="failure-rows">
            <FailureTable
              world={fork}
              trials={sortTrials(trials)}
              selected={selected}
              onSelect={setSelected}
            />
          </div>
        </div>
        <FailureWatch session={session} fork={fork} trial={selected} trials={isRunning ? [] : trials} />
      </div>
    </div>
  );
}
