import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { DiskCopyList } from '#files';
import { listDiskCopies, toFailure } from '../../game/disk-copy/copy-requests.ts';
import { getCopyWriter, hasWork } from '../../game/disk-copy/copy-writer.ts';
import type { AppServices } from '../../platform/services.ts';
import { diskCopyFailureStore } from '../../platform/store/disk-copy-status.ts';
import { NoticePage } from '../../shell/notice-page.tsx';
import { RestoreForm } from './restore-form.tsx';

/** Starts the copy on disk. An empty browser is first offered the existing copies, before a run can start. */
export async function startDiskCopy(services: AppServices, render: (page: ReactNode) => void): Promise<void> {
  const writer = getCopyWriter(services);
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) void writer.flush();
  });
  if (await hasWork(services.storage)) return;
  const list = await listDiskCopies().catch((error: unknown) => diskCopyFailureStore.set(toFailure(error)));
  if (list && list.copies.length > 0)
    await new Promise<void>((close) => render(<RestoreOffer list={list} onClose={close} />));
}

function RestoreOffer(props: { readonly list: DiskCopyList; readonly onClose: () => void }) {
  const { t } = useTranslation('app');
  return (
    <NoticePage tone="neutral" title={t('diskCopy.offerTitle')}>
      <p>{t('diskCopy.offer')}</p>
      <RestoreForm {...props} declineLabel={t('diskCopy.decline')} />
      <p>{t('diskCopy.later')}</p>
    </NoticePage>
  );
}
