import { type ComponentProps, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { loadTexts } from '#i18n';
import { lazyView } from '#ui';
import { ErrorBoundary } from '../shell/error-boundary.tsx';

const ReadingList = lazyView(async () => {
  const [code] = await Promise.all([import('./reading-list.tsx'), loadTexts('handbook')]);
  return code.ReadingList;
});

/** Links into the handbook. The result does not wait for its texts. */
export function ReadUp(props: ComponentProps<typeof ReadingList>) {
  const { t } = useTranslation('app');
  return (
    <ErrorBoundary name={t('course.handbook')}>
      <Suspense>
        <ReadingList {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
