import { useTranslation } from 'react-i18next';
import { formatJobName } from '#content';
import type { World } from '#domain';
import {
  computerState,
  findActiveMaintenanceRun,
  findRebuild,
  findTechnicianVisit,
  getRaidState,
  isShift,
  listDeliveries,
  listInstallations,
  listRaidDisks,
  maintenanceEndTime,
  rows,
  type TimeSpan,
} from '#domain/selectors';
import { formatDuration, translate } from '#i18n';
import { getTimeLimit } from '#session';
import type { Game } from '../../game/game.ts';
import { Card } from '../../shell/controls/card.tsx';
import { formatLun, formatPartName, formatSpare } from '../rack-room/part-text.ts';

const formatRemaining = (spanMs: number): string => formatDuration(Math.ceil(spanMs / 1000) * 1000);

/** Returns the running Windows jobs and GOexchange runs. A `chkdsk` that the cluster started can be a hidden cause. */
function listRunningJobs(world: World, showsCauses: boolean) {
  const jobs = rows(world, 'job').filter(
    ({ state, jobKind }) => state === 'running' && (showsCauses || jobKind !== 'checkVolume'),
  );
  const runs = rows(world, 'node').flatMap((node) => {
    const run = findActiveMaintenanceRun(node);
    if (run === undefined) return [];
    return [
      {
        id: node.id,
        node: node.id,
        words: run.job,
        startedAt: run.startedAt,
        endsAt: maintenanceEndTime(run),
      },
    ];
  });
  return [...jobs.map((job) => ({ ...job, words: formatJobName(job, translate) })), ...runs].map((job) => ({
    ...job,
    name: translate('room:jobs.on', { job: job.words, node: world.entities.node[job.node]?.name ?? '' }),
  }));
}

/**
 * Returns the technician's visit or delivery, and the rebuilds and charging batteries that monitoring reports.
 * Other installations are internals, because a failed part that is put back does not start one.
 */
function listRepairJobs(world: World, { disclosure, session }: Game) {
  const job = (name: string, { startedAt, endsAt }: TimeSpan) => ({ id: name, name, startedAt, endsAt });
  const visit = findTechnicianVisit(world);
  const isMonitored = session.level.monitoring !== 'none';
  return [
    ...(visit ? [job(translate('room:jobs.visit', {}), visit)] : []),
    ...listDeliveries(world).map((one, index) => ({
      ...job(translate('room:jobs.delivery', { part: formatSpare(one.spare) }), one),
      id: `delivery ${index}`,
    })),
    ...listInstallations(world).flatMap((one) => {
      const part = formatPartName(one.part.name);
      if (one.part.kind === 'battery')
        return isMonitored ? job(translate('room:jobs.charging', { part }), one) : [];
      return disclosure.internals ? job(translate('room:jobs.installation', { part }), one) : [];
    }),
    ...(isMonitored ? listRaidDisks(world) : []).flatMap((disk) => {
      const rebuild = findRebuild(world, disk);
      const kind = getRaidState(world, disk) === 'Ok' ? 'copyBack' : 'rebuild';
      return rebuild ? [job(translate(`room:jobs.${kind}`, { lun: formatLun(world, disk) }), rebuild)] : [];
    }),
  ];
}

/** Shows running jobs and servers that are starting or shutting down. */
export function RunningJobsPanel({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation('room');
  const jobs = [
    ...listRunningJobs(world, game.session.level.showsInternals === true),
    ...listRepairJobs(world, game),
  ];
  const isLate = ({ endsAt }: { readonly endsAt: number }) =>
    world.goal.outcome === 'running' && endsAt >= getTimeLimit(world);
  const transitions = rows(world, 'node').flatMap((node) => {
    const state = computerState(world, node.id);
    return state === 'starting' || state === 'shuttingDown' ? [{ node, state }] : [];
  });
  if (jobs.length === 0 && transitions.length === 0) return null;
  return (
    <section className="side-part side-jobs" aria-labelledby="jobs-title">
      <h2 className="app-eyebrow" id="jobs-title">
        {t('jobs.title')}
      </h2>
      <Card className="jobs">
        {jobs.map((job) => {
          const { name } = job;
          return (
            <div key={job.id} className="job">
              <span>{name}</span>
              <span className="job-left">
                {t('jobs.left', { duration: formatRemaining(job.endsAt - world.now) })}
              </span>
              <progress
                aria-label={name}
                max={job.endsAt - job.startedAt}
                value={world.now - job.startedAt}
              />
              {isLate(job) && (
                <strong className="job-late">
                  {t(isShift(world.goal) ? 'jobs.afterShift' : 'jobs.tooLate')}
                </strong>
              )}
            </div>
          );
        })}
        {transitions.map(({ node, state }) => (
          <div key={node.id} className="job">
            <span>{t(`jobs.${state}`, { node: node.name })}</span>
          </div>
        ))}
      </Card>
    </section>
  );
}
