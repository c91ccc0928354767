import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { exportRun } from '../../game/saves/export-run.ts';
import { useServices } from '../../platform/services.ts';

export function ExportRunButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('debrief');
  const { storage } = useServices();
  return (
    <button type="button" className="app-button" onClick={() => void exportRun(storage, session)}>
      {t('actions.export')}
    </button>
  );
}
