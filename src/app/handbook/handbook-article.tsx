import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { canOpenRoute } from '../platform/routes/page-host.ts';
import { hrefOf, type Route } from '../platform/routes/route.ts';
import { LinkButton } from '../shell/controls/button.tsx';
import { Card } from '../shell/controls/card.tsx';
import { HandbookDiagram } from './drawings/drawing.tsx';
import { HandbookMarkdown } from './handbook-markdown.tsx';
import { PageLinks, PageNavigationContext } from './page-link.tsx';
import { getDemoRouteName, type HandbookPageMetadata } from './pages.ts';
import { listEventEntries, listReferenceEntries, listSymptoms } from './reference-entries.ts';
import { ReferenceList } from './reference-list.tsx';

/** Renders a page's text, diagrams, demo link, and comparison with current products. */
export function HandbookArticle({ page }: { readonly page: HandbookPageMetadata }) {
  const { t } = useTranslation('handbook');
  const { id, see, room, drawn } = page;
  // A tab runs one simulation at a time, so the embedded handbook opens demos in a new tab.
  const isEmbedded = use(PageNavigationContext) !== null;
  const back = hrefOf({ screen: 'handbook', page: id });
  const demo: Route = { screen: 'try', room: getDemoRouteName(id), back };
  const events = listEventEntries(id, translate);
  const symptoms = listSymptoms(id, translate);
  return (
    <Card as="article" className="handbook-page" aria-labelledby="handbook-page">
      <h2 id="handbook-page" tabIndex={-1}>
        {t(`page.${id}.title`)}
      </h2>
      {symptoms.length > 0 && <HandbookMarkdown text={[t('symptomsTitle'), ...symptoms].join('\n- ')} />}
      <HandbookMarkdown text={t(`page.${id}.body`)} explainsTerms />
      <ReferenceList entries={listReferenceEntries(id, translate)} />
      {drawn !== undefined && (
        <div className="handbook-tiles">
          {drawn.map((one) => (
            <HandbookDiagram key={one} id={one} />
          ))}
        </div>
      )}
      <div className="handbook-tiles">
        {canOpenRoute(demo) && (
          <section className="handbook-box">
            <h3>{t('tryTitle')}</h3>
            <HandbookMarkdown text={t(`room.${room}.state`)} />
            <LinkButton kind="primary" target={isEmbedded ? '_blank' : undefined} href={hrefOf(demo)}>
              {t(isEmbedded ? 'tryApart' : 'try')}
            </LinkButton>
          </section>
        )}
        <section className="handbook-box">
          <h3>{t('today')}</h3>
          <HandbookMarkdown text={t(`page.${id}.today`)} />
        </section>
      </div>
      {events.length > 0 && (
        <section>
          <h3>{t('events')}</h3>
          <ReferenceList entries={events} />
        </section>
      )}
      <section>
        <h3>{t('see')}</h3>
        <PageLinks ids={see} />
      </section>
    </Card>
  );
}
