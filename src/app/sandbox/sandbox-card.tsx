import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClusterDescription } from '#levels';
import { hrefOf } from '../platform/routes/route.ts';
import { type DescribedId, isOwnClusterId, toSandboxLevelId } from '../platform/routes/sandbox-ids.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import { type ArchivedRun, type RunRecord, restoreArchivedRun } from '../platform/store/runs.ts';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { TemplatePicture } from './template-picture.tsx';

/** A template or one of the user's clusters. Without a description, it cannot be edited. */
export function SandboxCard(props: {
  readonly id: DescribedId;
  readonly title: string;
  readonly summary: string;
  readonly description: ClusterDescription | null;
  readonly runs: { readonly saved: readonly RunRecord[]; readonly archived: readonly ArchivedRun[] };
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const { id, title, summary, description, runs } = props;
  const levelId = toSandboxLevelId(id);
  const hasSavedRun = runs.saved.some((run) => run.levelId === levelId);
  const previousRun = runs.archived.find(({ run }) => run.levelId === levelId);
  const route = { screen: 'sandbox', sandboxId: id } as const;
  /** Archives the saved run and opens `replacement`, or a new run. */
  const replaceRun = async (replacement?: ArchivedRun) => {
    const { archiveLevelRun } = await import('../game/level-runs.ts');
    await archiveLevelRun(
      services,
      levelId,
      replacement && (() => restoreArchivedRun(services.storage, replacement)),
    );
    navigate(route);
  };
  const button = (label: string, replacement?: ArchivedRun) => (
    <ActionButton kind="quiet" aria-label={`${label}: ${title}`} onPress={() => void replaceRun(replacement)}>
      {label}
    </ActionButton>
  );
  const openLabel = t(hasSavedRun ? 'continue' : 'start');
  const editLabel = t(isOwnClusterId(id) ? 'own.edit' : 'own.customize');
  return (
    <Card as="li" className="sandbox-template">
      <TemplatePicture description={description} />
      <h3>{title}</h3>
      <p>{summary}</p>
      <div className="app-row">
        <LinkButton kind="primary" aria-label={`${openLabel}: ${title}`} href={hrefOf(route)}>
          {openLabel}
        </LinkButton>
        {description !== null && (
          <LinkButton
            kind="quiet"
            aria-label={`${editLabel}: ${title}`}
            href={hrefOf({ screen: 'describe-cluster', source: id })}
          >
            {editLabel}
          </LinkButton>
        )}
        {hasSavedRun && (description !== null || !isOwnClusterId(id)) && button(t('restart'))}
        {previousRun !== undefined && button(t('restorePrevious'), previousRun)}
        {props.children}
      </div>
    </Card>
  );
}
