import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatJobName } from '#content';
import type { World } from '#domain';
import {
  computerState,
  findActiveMaintenanceRun,
  findDelivery,
  findRebuild,
  findTechnicianVisit,
  getRaidState,
  listInstallations,
  listRaidDisks,
  maintenanceEndTime,
  rows,
  type TimeSpan,
  WRAP_UP_MS,
} from '#domain/selectors';
import { formatDuration, translate } from '#i18n';
import type { Game } from '../../game/game.ts';
import { modes } from '../../game/modes.ts';
import { usePace } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { formatLun, formatPartName, formatSpare } from '../rack-room/part-text.ts';

const formatRemaining = (spanMs: number): string => formatDuration(Math.ceil(spanMs / 1000) * 1000);

/** A wrap-up has its own time limit, which can be later than the level's deadline. */
const getTimeLimit = ({ goal: { wrapUpFrom, deadlineMs } }: World): number =>
  wrapUpFrom === null ? deadlineMs : wrapUpFrom + WRAP_UP_MS;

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
  const delivery = findDelivery(world);
  const isMonitored = session.level.monitoring !== 'none';
  return [
    ...(visit ? [job(translate('room:jobs.visit', {}), visit)] : []),
    ...(delivery
      ? [job(translate('room:jobs.delivery', { part: formatSpare(delivery.spare) }), delivery)]
      : []),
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

/** Shows running jobs and servers that are starting or shutting down, with a button to skip ahead. */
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
              {isLate(job) && <strong className="job-late">{t('jobs.tooLate')}</strong>}
            </div>
          );
        })}
        {transitions.map(({ node, state }) => (
          <div key={node.id} className="job">
            <span>{t(`jobs.${state}`, { node: node.name })}</span>
          </div>
        ))}
        <SkipButton game={game} world={world} isToLimit={transitions.length === 0 && jobs.every(isLate)} />
      </Card>
    </section>
  );
}

/** An ordinary skip approaches the time limit in small steps. A skip to the limit ends the level, so it asks first. */
function SkipButton(props: { readonly game: Game; readonly world: World; readonly isToLimit: boolean }) {
  const { t } = useTranslation('room');
  const { game, world, isToLimit } = props;
  const pace = usePace(game.pacer);
  const [isConfirming, setIsConfirming] = useState(false);
  const deadlineMs = getTimeLimit(world);
  if (useStore(game.isLed) || modes[game.mode].clock === 'desk' || !game.roles.operator) return null;
  const skipToLimit = () => {
    setIsConfirming(false);
    game.pacer.setPace('nextEvent', deadlineMs - game.session.frame().world.now);
  };
  return (
    <>
      <ActionButton
        size="small"
        isDisabled={pace === 'nextEvent'}
        onPress={() => (isToLimit ? setIsConfirming(true) : game.pacer.setPace('nextEvent'))}
      >
        {t(isToLimit ? 'jobs.skipToLimit' : 'jobs.skip')}
      </ActionButton>
      {isConfirming && isToLimit && (
        <ConfirmDialog
          title={t('jobs.skipToLimit')}
          body={t('jobs.limitBody', { duration: formatRemaining(deadlineMs - world.now) })}
          confirm={t('jobs.limitConfirm')}
          onConfirm={skipToLimit}
          onCancel={() => setIsConfirming(false)}
        />
      )}
    </>
  );
}
