import { type ComponentProps, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';

const ReadingList = lazyView(async () => (await import('./reading-list.tsx')).ReadingList);

/** Loads the reading list separately so that the handbook text does not delay the debrief. */
export function LazyReadingList(props: ComponentProps<typeof ReadingList>) {
  const { t } = useTranslation('app');
  return (
    <ErrorBoundary name={t('course.handbook')}>
      <Suspense>
        <ReadingList {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
