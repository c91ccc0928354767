import { createRoot } from 'react-dom/client';
import { useTranslation } from 'react-i18next';
import { getLabGrade, getLabWeight, getRemainingRuns } from '#lms';
import { useStore } from '../platform/store/external-store.ts';
import { lmsLaunch } from '../study/exam/lms-launch.ts';
import { formatPoints } from './grade-table.tsx';
import { type LmsStatus, lmsStatusStore } from './lms-status.ts';
import { type PackageAttempt, packageAttempt } from './package-attempt.ts';
import './lms.css';

/** Shows the recorded result, whether the LMS has received it, and whether the open run counts. */
function LmsStatusBar() {
  const { t } = useTranslation('lms');
  const { line, isLong, isCondensed, hasLocalFiles, isForeign, result, run } = useStore(lmsStatusStore);
  const attempt = packageAttempt.get();
  const hasResult = result.grade > 0 || result.status !== 'incomplete';
  return (
    <section aria-label={t('title')}>
      <p role="status" data-line={line}>
        {t(line)} {isLong && line !== 'none' && t('long')} {isCondensed && !isLong && t('condensed')}{' '}
        {hasLocalFiles && !isLong && t('localFiles')} {isForeign && t('foreign')}
      </p>
      {hasResult && (
        <p>{t('recorded', { points: formatPoints(result.grade), status: t(`status.${result.status}`) })}</p>
      )}
      {result.status === 'passed' && result.isResumable && <p data-line="waiting">{t('unfinished')}</p>}
      {attempt !== null && run !== null && lmsLaunch.get()?.mode === 'graded' && (
        <RunCreditNotice attempt={attempt} run={run} />
      )}
    </section>
  );
}

function RunCreditNotice(props: {
  readonly attempt: PackageAttempt;
  readonly run: NonNullable<LmsStatus['run']>;
}) {
  const { t } = useTranslation('lms');
  const { config, grades } = props.attempt;
  const { levelId, isGraded } = props.run;
  const record = useStore(grades);
  const limit = config.outline?.labs[levelId]?.attempts;
  if (getLabWeight(config, record, levelId) === 0) return <p>{t('run.ungradedLab')}</p>;
  if (!isGraded) {
    const canRestart = getRemainingRuns(config, record, levelId) > 0;
    return <p data-line="ungraded">{t(canRestart ? 'run.practice' : 'run.noneLeft')}</p>;
  }
  const { runs } = getLabGrade(record, levelId);
  return <p>{limit === undefined ? t('run.graded') : t('run.limited', { runs, limit })}</p>;
}

/** Inserts the status bar above the game, which fills the remaining height. */
export function mountLmsStatusBar(): void {
  const container = document.createElement('div');
  container.className = 'lms-strip';
  document.body.prepend(container);
  new ResizeObserver(() => {
    document.documentElement.style.setProperty('--lms-strip', `${container.offsetHeight}px`);
  }).observe(container);
  createRoot(container).render(<LmsStatusBar />);
}
