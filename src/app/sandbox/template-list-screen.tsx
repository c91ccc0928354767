import { useTranslation } from 'react-i18next';
import { ImportButton } from '../game/saves/import-button.tsx';
import { StorageWarning } from '../game/saves/storage-warning.tsx';
import { hrefOf } from '../platform/routes/route.ts';
import {
  type SandboxTemplateId,
  sandboxTemplateIds,
  toSandboxLevelId,
} from '../platform/routes/sandbox-ids.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import {
  type ArchivedRun,
  readArchivedRuns,
  readLatestRuns,
  restoreArchivedRun,
} from '../platform/store/runs.ts';
import { ActionButton, LinkButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { TemplatePicture } from './template-picture.tsx';
import { templateDescriptions } from './templates/descriptions.ts';
import './template-list.css';

/** Lists the sandbox templates and offers to continue their saved runs. */
export function TemplateListScreen() {
  const { t } = useTranslation('sandbox');
  const { storage } = useServices();
  const [saved = [], archived = []] =
    useResolvedValue(() => Promise.all([readLatestRuns(storage), readArchivedRuns(storage)]), 'runs') ?? [];
  return (
    <div className="app-screen">
      <main className="app-page sandbox-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
          <ImportButton />
        </header>
        <p className="app-text">{t('lead')}</p>
        <StorageWarning />
        <Card className="sandbox-comparison">
          <p>{t('thenAndNow.summary')}</p>
          <LinkButton href={hrefOf({ screen: 'then-and-now', experiment: '' })}>
            {t('thenAndNow.open')}
          </LinkButton>
        </Card>
        <ul className="sandbox-templates">
          {sandboxTemplateIds.map((template) => (
            <TemplateCard
              key={template}
              template={template}
              hasSavedRun={saved.some(({ levelId }) => levelId === toSandboxLevelId(template))}
              previousRun={archived.find(({ run }) => run.levelId === toSandboxLevelId(template))}
            />
          ))}
        </ul>
      </main>
    </div>
  );
}

function TemplateCard(props: {
  readonly template: SandboxTemplateId;
  readonly hasSavedRun: boolean;
  readonly previousRun: ArchivedRun | undefined;
}) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const { template, hasSavedRun, previousRun } = props;
  const title = t(`template.${template}.title`);
  const route = { screen: 'sandbox', sandboxId: template } as const;
  /** Archives the saved run and opens `replacement`, or a new run. */
  const replaceRun = async (replacement?: ArchivedRun) => {
    const { archiveLevelRun } = await import('../game/level-runs.ts');
    await archiveLevelRun(
      services,
      toSandboxLevelId(template),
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
  return (
    <Card as="li" className="sandbox-template">
      <TemplatePicture description={template === 'empty-racks' ? null : templateDescriptions[template]} />
      <h2>{title}</h2>
      <p>{t(`template.${template}.summary`)}</p>
      <div className="app-row">
        <LinkButton kind="primary" aria-label={`${openLabel}: ${title}`} href={hrefOf(route)}>
          {openLabel}
        </LinkButton>
        {hasSavedRun && button(t('restart'))}
        {previousRun !== undefined && button(t('restorePrevious'), previousRun)}
      </div>
    </Card>
  );
}
