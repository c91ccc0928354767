import { useTranslation } from 'react-i18next';
import { t as translate } from '#i18n';
import { useServices } from '../../platform/services.ts';
import { type DiskCopyFailure, diskCopyFailureStore } from '../../platform/store/disk-copy-status.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ClosableNotice } from '../../shell/closable-notice.tsx';
import { exportAllData } from './user-data.ts';

/** Names the cause of a failure and its remedy. */
export const describeDiskCopyFailure = (failure: DiskCopyFailure): string =>
  failure.kind === 'stopped'
    ? translate('app:diskCopy.stopped')
    : translate('app:diskCopy.diskError', { code: failure.code });

/** Warns that the copy on disk is out of date. After it is dismissed, it returns with the next outage. */
export function DiskCopyWarning() {
  const { t } = useTranslation('app');
  const services = useServices();
  const failure = useStore(diskCopyFailureStore);
  if (failure === null) return null;
  return (
    <ClosableNotice
      isShown
      className="app-new-build"
      role="alert"
      text={`${t('diskCopy.notWritten')} ${describeDiskCopyFailure(failure)}`}
      action={t('notKept.export')}
      onAction={() => void exportAllData(services)}
      close={t('notKept.close')}
    />
  );
}
