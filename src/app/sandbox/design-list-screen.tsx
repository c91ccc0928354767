import { useTranslation } from 'react-i18next';
import { ImportButton } from '../game/saves/import-button.tsx';
import { StorageWarning } from '../game/saves/storage-warning.tsx';
import { hrefOf } from '../platform/routes/route.ts';
import { type DesignId, designIds, toSandboxLevelId } from '../platform/routes/sandbox-designs.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { useServices } from '../platform/services.ts';
import {
  type ArchivedRun,
  readArchivedRuns,
  readLatestRuns,
  restoreArchivedRun,
} from '../platform/store/runs.ts';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { DesignPicture } from './design-picture.tsx';
import './design-list.css';

/** Lists the sandbox designs and offers to continue their saved runs. */
export function DesignListScreen() {
  const { t } = useTranslation('sandbox');
  const { storage } = useServices();
  const [saved = [], archived = []] =
    useResolvedValue(() => Promise.all([readLatestRuns(storage), readArchivedRuns(storage)]), 'runs') ?? [];
  return (
    <div className="app-screen">
      <main className="app-page sandbox-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
          <ImportButton className="app-button" />
        </header>
        <p className="app-text">{t('lead')}</p>
        <StorageWarning />
        <ul className="sandbox-designs">
          {designIds.map((design) => (
            <DesignCard
              key={design}
              design={design}
              hasSavedRun={saved.some(({ levelId }) => levelId === toSandboxLevelId(design))}
              previousRun={archived.find(({ run }) => run.levelId === toSandboxLevelId(design))}
            />
          ))}
        </ul>
      </main>
    </div>
  );
}

function DesignCard(props: {
  readonly design: DesignId;
  readonly hasSavedRun: boolean;
  readonly previousRun: ArchivedRun | undefined;
}) {
  const { t } = useTranslation('sandbox');
  const services = useServices();
  const { design, hasSavedRun, previousRun } = props;
  const title = t(`design.${design}.title`);
  const route = { screen: 'sandbox', design } as const;
  /** Archives the saved run and opens `replacement`, or a new run. */
  const replaceRun = async (replacement?: ArchivedRun) => {
    const { archiveLevelRun } = await import('../game/level-runs.ts');
    await archiveLevelRun(
      services,
      toSandboxLevelId(design),
      replacement && (() => restoreArchivedRun(services.storage, replacement)),
    );
    navigate(route);
  };
  const button = (label: string, replacement?: ArchivedRun) => (
    <button
      type="button"
      className="app-button"
      data-kind="quiet"
      aria-label={`${label}: ${title}`}
      onClick={() => void replaceRun(replacement)}
    >
      {label}
    </button>
  );
  const openLabel = t(hasSavedRun ? 'continue' : 'start');
  return (
    <li className="app-card sandbox-design">
      <DesignPicture design={design} />
      <h2>{title}</h2>
      <p>{t(`design.${design}.summary`)}</p>
      <div className="app-row">
        <a
          className="app-button"
          data-kind="primary"
          aria-label={`${openLabel}: ${title}`}
          href={hrefOf(route)}
        >
          {openLabel}
        </a>
        {hasSavedRun && button(t('restart'))}
        {previousRun !== undefined && button(t('restorePrevious'), previousRun)}
      </div>
    </li>
  );
}
