import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, World } from '#domain';
import { formatDuration, formatPercent } from '#i18n';
import { findLatestJob, getSetupProgress } from '../shared/setup-progress.ts';

/** Shows the current step and progress of Setup or ASR until the server restarts. */
export function TextModeProgressScreen({
  world,
  computer,
}: {
  world: World;
  computer: ComputerNode;
}): ReactNode {
  const { t } = useTranslation(['consoles-backup', 'consoles-cluadmin', 'values']);
  const job = findLatestJob(world, computer, ['restoreNode', 'reinstallWindows']);
  if (job === null) return null;
  const { steps, fraction, remainingMs } = getSetupProgress(job, world.now);
  const step = steps.find(({ status }) => status === 'running');
  const percent = formatPercent(fraction, 0);
  return (
    <section className="tm-screen" data-page="work" aria-label={t('setup.title')}>
      <h2 className="tm-title">{t(`values:jobKind.${job.jobKind}`)}</h2>
      <div className="tm-body">
        <p role="status">
          {step === undefined ? '' : t(`consoles-cluadmin:step.${step.code}`, { node: computer.name })}
        </p>
        <div
          className="tm-bar"
          role="progressbar"
          aria-label={t('progress.bar')}
          aria-valuemin={0}
          aria-valuemax={100}
          aria-valuenow={Math.round(fraction * 100)}
          aria-valuetext={percent}
        >
          <span style={{ inlineSize: `${Math.round(fraction * 100)}%` }} />
        </div>
        <p>{percent}</p>
        <p>{t('progress.remaining', { time: formatDuration(remainingMs) })}</p>
        <p>{t('setup.work.note', { node: computer.name })}</p>
      </div>
    </section>
  );
}
