import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../platform/routes/route.ts';
import { toSandboxLevelId } from '../platform/routes/sandbox-ids.ts';
import { useServices } from '../platform/services.ts';
import { addToArchive, deleteRunsForLevel, writeCurrentRun } from '../platform/store/runs.ts';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { listOwnClusters, type OwnCluster, removeDescription, writeDescription } from './own-clusters.ts';
import { SandboxCard } from './sandbox-card.tsx';
import { describeOwnCluster } from './template-text.ts';

type Runs = Parameters<typeof SandboxCard>[0]['runs'];

/** Lists the user's clusters. A deletion can be undone for as long as the page is open. */
export function OwnClusterList({ runs }: { readonly runs: Runs }) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const { storage } = services;
  const clusters =
    useResolvedValue(
      () => listOwnClusters(storage, runs.saved),
      runs.saved.map(({ levelId }) => levelId).join(),
    ) ?? [];
  const [deleted, setDeleted] = useState<readonly OwnCluster[]>([]);
  const heading = useRef<HTMLHeadingElement>(null);
  const getText = ({ id, description }: OwnCluster) =>
    description
      ? describeOwnCluster(description, t)
      : { title: id.replace('own-', '').toUpperCase(), summary: t('own.onlyRun') };
  const remove = async (cluster: OwnCluster) => {
    const { archiveLevelRun } = await import('../game/level-runs.ts');
    const levelId = toSandboxLevelId(cluster.id);
    await archiveLevelRun(services, levelId, () => deleteRunsForLevel(storage, levelId));
    await removeDescription(storage, cluster.id);
    setDeleted([...deleted, cluster]);
    heading.current?.focus();
  };
  const restore = async ({ id, description }: OwnCluster) => {
    const levelId = toSandboxLevelId(id);
    if (description !== null) await writeDescription(storage, id, description);
    for (const run of runs.saved.filter((one) => one.levelId === levelId))
      await writeCurrentRun(storage, run);
    for (const { run, at } of runs.archived.filter((one) => one.run.levelId === levelId))
      await addToArchive(storage, levelId, run, at);
    setDeleted(deleted.filter((one) => one.id !== id));
    heading.current?.focus();
  };
  const shown = clusters.filter(({ id }) => !deleted.some((one) => one.id === id));
  return (
    <section className="sandbox-section">
      <h2 ref={heading} tabIndex={-1}>
        {t('own.title')}
      </h2>
      <div className="app-row">
        <LinkButton kind="primary" href={hrefOf({ screen: 'describe-cluster', source: null })}>
          {t('own.describe')}
        </LinkButton>
        <p className="app-text">{t('own.lead')}</p>
      </div>
      <div role="status">
        {deleted.map((cluster) => (
          <p key={cluster.id} className="app-row">
            {t('own.deleted', getText(cluster))}
            <ActionButton size="small" onPress={() => void restore(cluster)}>
              {t('own.undo')}
            </ActionButton>
          </p>
        ))}
      </div>
      {shown.length > 0 && (
        <ul className="sandbox-templates">
          {shown.map((cluster) => (
            <SandboxCard key={cluster.id} {...cluster} {...getText(cluster)} runs={runs}>
              <ActionButton
                kind="quiet"
                aria-label={`${t('own.delete')}: ${getText(cluster).title}`}
                onPress={() => void remove(cluster)}
              >
                {t('own.delete')}
              </ActionButton>
            </SandboxCard>
          ))}
        </ul>
      )}
    </section>
  );
}
