import { useTranslation } from 'react-i18next';
import { formatJobName } from '#content';
import type { World } from '#domain';
import { computerState, findActiveMaintenanceRun, maintenanceEndTime, rows } from '#domain/selectors';
import { formatDuration, translate } from '#i18n';
import type { Game } from '../game/game.ts';
import { usePace } from '../game/use-frame.ts';

/** Returns the running Windows jobs and GOexchange maintenance runs. */
function listRunningJobs(world: World) {
  const jobs = rows(world, 'job').filter((job) => job.state === 'running');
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
  return [...jobs.map((job) => ({ ...job, words: formatJobName(job, translate) })), ...runs];
}

/** Shows running jobs and servers that are starting or shutting down, with a button to skip ahead. */
export function RunningJobsPanel({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation('room');
  const pace = usePace(game.pacer);
  const jobs = listRunningJobs(world);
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
      <div className="app-card jobs">
        {jobs.map((job) => {
          const name = t('jobs.on', {
            job: job.words,
            node: world.entities.node[job.node]?.name ?? '',
          });
          return (
            <div key={job.id} className="job">
              <span>{name}</span>
              <span className="job-left">
                {t('jobs.left', {
                  duration: formatDuration(Math.ceil((job.endsAt - world.now) / 1000) * 1000),
                })}
              </span>
              <progress
                aria-label={name}
                max={job.endsAt - job.startedAt}
                value={world.now - job.startedAt}
              />
            </div>
          );
        })}
        {transitions.map(({ node, state }) => (
          <div key={node.id} className="job">
            <span>{t(`jobs.${state}`, { node: node.name })}</span>
          </div>
        ))}
        <button
          type="button"
          className="app-button"
          data-size="small"
          aria-disabled={pace === 'nextEvent'}
          onClick={() => game.pacer.setPace('nextEvent')}
        >
          {t('jobs.skip')}
        </button>
      </div>
    </section>
  );
}
