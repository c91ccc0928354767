import { useTranslation } from 'react-i18next';
import { ImportButton } from '../game/saves/import-button.tsx';
import { StorageWarning } from '../game/saves/storage-warning.tsx';
import { hrefOf } from '../platform/routes/route.ts';
import { sandboxTemplateIds } from '../platform/routes/sandbox-ids.ts';
import { useServices } from '../platform/services.ts';
import { readArchivedRuns, readLatestRuns } from '../platform/store/runs.ts';
import { LinkButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { OwnClusterList } from './own-cluster-list.tsx';
import { SandboxCard } from './sandbox-card.tsx';
import { templateDescriptions } from './templates/descriptions.ts';
import './template-list.css';

/** Lists the user's clusters and the templates, and offers to continue their saved runs. */
export function TemplateListScreen() {
  const { t } = useTranslation('sandbox');
  const { storage } = useServices();
  const [saved = [], archived = []] =
    useResolvedValue(() => Promise.all([readLatestRuns(storage), readArchivedRuns(storage)]), 'runs') ?? [];
  const runs = { saved, archived };
  return (
    <div className="app-screen">
      <main className="app-page sandbox-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('title')}</h1>
          <ImportButton />
        </header>
        <p className="app-text">{t('lead')}</p>
        <StorageWarning />
        <OwnClusterList runs={runs} />
        <section className="sandbox-section">
          <h2>{t('templates')}</h2>
          <ul className="sandbox-templates">
            {sandboxTemplateIds.map((id) => (
              <SandboxCard
                key={id}
                id={id}
                title={t(`template.${id}.title`)}
                summary={t(`template.${id}.summary`)}
                description={id === 'empty-racks' ? null : templateDescriptions[id]}
                runs={runs}
              />
            ))}
          </ul>
        </section>
        <Card className="sandbox-comparison">
          <p>{t('thenAndNow.summary')}</p>
          <LinkButton href={hrefOf({ screen: 'then-and-now', experiment: '' })}>
            {t('thenAndNow.open')}
          </LinkButton>
        </Card>
      </main>
    </div>
  );
}
