import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, World } from '#domain';
import { Button, Icon } from '#ui';
import { formatWholeSeconds } from './backup-formats.ts';
import { listVisibleStoreJobs, type StoreJob, type StoreJobRef, toStoreJobRef } from './store-jobs.ts';

export interface StoreJobBarProps {
  readonly world: World;
  readonly computer: ComputerNode;
  readonly onShow: (job: StoreJobRef) => void;
}

const stateIcons = { running: 'clock', done: 'ok', failed: 'event-error' } as const;

/** Lists the running store jobs and the latest restore below the tabs, where they do not block the console. */
export function StoreJobBar({ world, computer, onShow }: StoreJobBarProps): ReactNode {
  const { t } = useTranslation('consoles-backup');
  const jobs = listVisibleStoreJobs(world, computer);
  if (jobs.length === 0) return null;
  const describe = (job: StoreJob) => {
    const node = world.entities.node[job.node]?.name;
    const time = formatWholeSeconds(job.endsAt - world.now);
    return job.jobKind === 'backUpStores'
      ? t('activity.backup', { server: job.payload.server, node, time })
      : t(`activity.restore.${job.state}`, { store: job.payload.store, node, time });
  };
  return (
    <ul className="bk-activity" aria-label={t('activity.label')}>
      {jobs.map((job) => (
        <li key={job.id}>
          <Icon name={stateIcons[job.state]} />
          <span>{describe(job)}</span>
          <Button onPress={() => onShow(toStoreJobRef(job))}>{t('activity.details')}</Button>
        </li>
      ))}
    </ul>
  );
}
