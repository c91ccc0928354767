import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Session } from '#session';
import { lazyView } from '#ui';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';

const FailureTestPanel = lazyView(async () => (await import('./failure-test-panel.tsx')).FailureTestPanel);

/** Runs and shows the failure test. Its code loads on first use. */
export function LazyFailureTest(props: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('failure-test');
  return (
    <ErrorBoundary name={t('title')}>
      <Suspense>
        <FailureTestPanel {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
