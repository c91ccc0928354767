import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { exportRun } from '../../game/saves/export-run.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';

export function ExportRunButton({ session }: { readonly session: Session }) {
  const { t } = useTranslation('debrief');
  const { storage } = useServices();
  return <ActionButton onPress={() => void exportRun(storage, session)}>{t('actions.export')}</ActionButton>;
}
