import { useCallback, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DiskCopyList } from '#files';
import { listDiskCopies, requestCopy, toFailure } from '../../game/disk-copy/copy-requests.ts';
import { readCopyId } from '../../game/disk-copy/copy-writer.ts';
import { describeDiskCopyFailure } from '../../game/saves/disk-copy-warning.tsx';
import { useServices } from '../../platform/services.ts';
import { announce } from '../../shell/announcements.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog, ModalDialog } from '../../shell/controls/dialog.tsx';
import { RestoreForm } from './restore-form.tsx';

/** Shows where the copy is stored, and offers to restore or delete the copies of other browsers. */
export function DiskCopySettings() {
  const { t } = useTranslation('app');
  const { storage } = useServices();
  const [list, setList] = useState<DiskCopyList | null>(null);
  const [isOpen, setOpen] = useState(false);
  const [toDelete, setToDelete] = useState<{ readonly id: string; readonly name: string } | null>(null);
  const [error, setError] = useState<string | null>(null);
  const load = useCallback(async () => {
    // `DiskCopyWarning` reports an unavailable folder.
    const [all, ownId] = await Promise.all([listDiskCopies().catch(() => null), readCopyId(storage)]);
    setList(all && { ...all, copies: all.copies.filter(({ id }) => id !== ownId) });
  }, [storage]);
  useEffect(() => void load(), [load]);
  if (list === null) return null;
  const close = () => {
    setOpen(false);
    void load();
  };
  const deleteCopy = (id: string) => {
    setToDelete(null);
    setOpen(false);
    setError(null);
    requestCopy('DELETE', [id]).then(
      () => load().then(() => announce(t('diskCopy.deleted'))),
      (cause: unknown) => setError(describeDiskCopyFailure(toFailure(cause))),
    );
  };
  return (
    <>
      <p className="app-text settings-folder">{t('diskCopy.folder', { folder: list.folder })}</p>
      {list.copies.length > 0 && (
        <div className="app-row">
          <ActionButton onPress={() => setOpen(true)}>{t('diskCopy.others')}</ActionButton>
        </div>
      )}
      {error !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {error}
        </p>
      )}
      {isOpen && (
        <ModalDialog title={t('diskCopy.othersTitle')} onClose={close}>
          <div className="settings-copies">
            <p className="app-text">{t('diskCopy.merges')}</p>
            <RestoreForm
              list={list}
              declineLabel={t('shell.cancel')}
              onClose={close}
              onDelete={setToDelete}
            />
          </div>
        </ModalDialog>
      )}
      {toDelete !== null && (
        <ConfirmDialog
          title={t('diskCopy.deleteTitle')}
          body={t('diskCopy.deleteBody', { copy: toDelete.name })}
          confirm={t('diskCopy.delete')}
          onCancel={() => setToDelete(null)}
          onConfirm={() => deleteCopy(toDelete.id)}
        />
      )}
    </>
  );
}
