import { useTranslation } from 'react-i18next';
import { countTrials } from '#report';
import type { RatedTrial } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { LargestRiskNote } from '../results/largest-risk-note.tsx';
import { PrintReportButton } from '../results/print-report-button.tsx';
import { ProblemList } from '../results/problem-list.tsx';
import { RatedTrials } from '../results/rated-trials.tsx';
import type { ControlledDesignTest } from '../results/use-design-test.ts';
import { keepFocusInSection } from './keep-focus-in-section.ts';
import type { Attempts } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';

interface Selection {
  readonly selected: RatedTrial | null;
  readonly onSelect: (trial: RatedTrial) => void;
}

/** The failure test of the shown attempt, or the reasons why it could not be built. */
export function TestResults(props: Selection & { readonly bench: Workbench; readonly attempts: Attempts }) {
  const { t } = useTranslation(['challenge', 'failure-test']);
  const { test, shown, isOutdated } = props.attempts;
  const result = props.bench.session.query({ type: 'testDesign' });
  const world = test?.states[0]?.fork;
  return (
    <Card as="section" className="challenge-card" aria-label={t('failure-test:title')} tabIndex={-1}>
      <div className="challenge-heading">
        <h2>
          {shown === undefined ? t('failure-test:title') : t('results.title', { number: shown.number })}
        </h2>
        {test !== null && test.status !== 'finished' && <TestButton test={test} />}
        {test !== null && shown !== undefined && (
          <PrintReportButton
            size="small"
            level={props.bench.session.level}
            design={shown.design}
            test={test}
          />
        )}
      </div>
      {isOutdated && <p className="app-notice">{t('results.outdated')}</p>}
      <Status test={test} />
      {!result.ok && result.reason === 'design.tooLarge' && <ProblemList problems={[result]} />}
      {test !== null && test.problems.length > 0 && <ProblemList problems={test.problems} />}
      {test !== null && <LargestRiskNote test={test} />}
      {test !== null && world !== undefined && (
        <RatedTrials world={world} trials={test.trials} selected={props.selected} onSelect={props.onSelect} />
      )}
    </Card>
  );
}

function TestButton({ test }: { readonly test: ControlledDesignTest }) {
  const { t } = useTranslation('failure-test');
  const isRunning = test.status === 'running';
  const toggle = () => {
    if (isRunning) return test.cancel();
    keepFocusInSection();
    test.restart();
  };
  return (
    <ActionButton size="small" onPress={toggle}>
      {t(isRunning ? 'cancel' : 'again')}
    </ActionButton>
  );
}

/** Screen readers announce only the final result. */
function Status({ test }: { readonly test: ControlledDesignTest | null }) {
  const { t } = useTranslation(['challenge', 'design-results', 'failure-test']);
  const { status, trials = [], total = 0, problems = [] } = test ?? {};
  const counts = countTrials(trials, total);
  const describeEnd = () => {
    if (status === undefined || status === 'running') return null;
    if (status === 'canceled' && total === 0) return t('results.buildCanceled');
    if (status !== 'finished') return t(`failure-test:${status}`, counts);
    return problems.length > 0 ? t('results.notBuilt') : t('failure-test:summary', counts);
  };
  return (
    <p className="challenge-status">
      {status === undefined && <span className="challenge-note">{t('results.empty')}</span>}
      {status === 'running' && (
        <label>
          {total === 0 ? t('design-results:building') : t('failure-test:progress', counts)}
          <progress max={total || undefined} value={total === 0 ? undefined : trials.length} />
        </label>
      )}
      <span role="status">{describeEnd()}</span>
    </p>
  );
}
