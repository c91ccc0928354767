import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import type { DesignReportProps } from './design-report.tsx';

const DesignReportDialog = lazyView(
  async () => (await import('./design-report-dialog.tsx')).DesignReportDialog,
);

/** Loads and shows the report of a design. */
export function LazyReportDialog(props: DesignReportProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('design-results');
  return (
    <ErrorBoundary name={t('report.title')}>
      <Suspense>
        <DesignReportDialog {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** Opens the printable report of a design. The button appears once the design has been built and tested. */
export function PrintReportButton({ size, ...report }: DesignReportProps & { readonly size?: 'small' }) {
  const { t } = useTranslation('design-results');
  const [isOpen, setOpen] = useState(false);
  if (report.test.status !== 'finished' || report.test.trials.length === 0) return null;
  return (
    <>
      <ActionButton size={size} onPress={() => setOpen(true)}>
        {t('report.print')}
      </ActionButton>
      {isOpen && <LazyReportDialog {...report} onClose={() => setOpen(false)} />}
    </>
  );
}
