import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { DialogCloseActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { ErrorBoundary } from '../shell/error-boundary.tsx';
import { lazyWithTexts } from '../shell/lazy-with-texts.ts';
import type { HandbookTarget } from './embedded-handbook.tsx';

const EmbeddedHandbook = lazyWithTexts(
  async () => (await import('./embedded-handbook.tsx')).EmbeddedHandbook,
);

/** Shows the handbook in a dialog over the play screen or debrief. Its pages load on first use. */
export function HandbookDialog({
  at,
  onClose,
}: {
  readonly at: HandbookTarget;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('app');
  return (
    <ModalDialog title={t('course.handbook')} onClose={onClose} size="page">
      <div className="handbook-sheet">
        <ErrorBoundary name={t('course.handbook')}>
          <Suspense fallback={<p role="status">{t('shell.loading')}</p>}>
            <EmbeddedHandbook at={at} />
          </Suspense>
        </ErrorBoundary>
      </div>
      <DialogCloseActions kind="primary" onClose={onClose} />
    </ModalDialog>
  );
}
