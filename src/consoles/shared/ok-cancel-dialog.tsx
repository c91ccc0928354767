import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, Dialog } from '#ui';

export interface OkCancelDialogProps {
  readonly title: string;
  readonly onOk: () => void;
  readonly onCancel: () => void;
  readonly children: ReactNode;
}

/** A small form with OK and Cancel buttons. */
export function OkCancelDialog({ title, onOk, onCancel, children }: OkCancelDialogProps): ReactNode {
  const { t } = useTranslation('ui');
  const buttons = (
    <>
      <Button type="submit" isDefault>
        {t('button.ok')}
      </Button>
      <Button onPress={onCancel}>{t('button.cancel')}</Button>
    </>
  );
  return (
    <Dialog title={title} width={26} onClose={onCancel} onSubmit={onOk} buttons={buttons}>
      {children}
    </Dialog>
  );
}
