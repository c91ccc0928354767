import type { LearningModule } from 'virtual:learning-path';
import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import type { PageId } from '../../handbook/pages.ts';
import type { ModuleRoute } from '../../platform/routes/module-route.ts';
import { Card } from '../../shell/controls/card.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { localize } from '../../shell/module-title.ts';
import { type PageAction, PageButtons } from './module-frame.tsx';

const PageLinks = lazyView(async () => (await import('../../handbook/page-link.tsx')).PageLinks);

const COMPARISONS = ['same', 'different'] as const;

/** Ends a module with what still applies in current products, and with further reading. */
export function TodayPage(props: {
  readonly module: LearningModule;
  readonly route: ModuleRoute;
  readonly next: PageAction;
}) {
  const { t } = useTranslation('learn');
  const { today, handbook } = props.module;
  return (
    <div className="learn-summary">
      <h1>{t('today.title')}</h1>
      <GlossaryScope texts={COMPARISONS.map((key) => localize(today[key]))}>
        {COMPARISONS.map((key) => (
          <Card as="section" key={key}>
            <h2>{t(`today.${key}`)}</h2>
            <p>
              <GlossaryText text={localize(today[key])} />
            </p>
          </Card>
        ))}
      </GlossaryScope>
      <PageButtons route={props.route} action={props.next} />
      <section className="learn-reading">
        <h2>{t('today.reading')}</h2>
        <ErrorBoundary name={t('today.reading')}>
          <Suspense>
            <PageLinks ids={handbook as PageId[]} />
          </Suspense>
        </ErrorBoundary>
      </section>
    </div>
  );
}
