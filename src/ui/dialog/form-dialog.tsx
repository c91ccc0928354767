import type { ReactNode } from 'react';
import { Button } from '../fields/button.tsx';
import { useTranslator } from '../use-text.ts';
import { Dialog } from './dialog.tsx';

export interface FormDialogProps {
  readonly title: string;
  readonly children: ReactNode;
  readonly onOk: () => void;
  readonly onCancel: () => void;
  /** Replaces the label of the OK button. */
  readonly okLabel?: string;
  /** Whether OK is enabled. By default, it is enabled unless there is a `blockedReason`. */
  readonly canOk?: boolean;
  /** Why OK is disabled. */
  readonly blockedReason?: string | undefined;
  /** Width in rem. */
  readonly width?: number;
}

/** A dialog with OK and Cancel buttons. The caller manages all field values. */
export function FormDialog(props: FormDialogProps): ReactNode {
  const t = useTranslator();
  const canOk = props.canOk ?? !props.blockedReason;
  return (
    <Dialog
      title={props.title}
      width={props.width ?? 26}
      onClose={props.onCancel}
      onSubmit={() => canOk && props.onOk()}
      buttons={
        <>
          <Button type="submit" isDefault isDisabled={!canOk} reason={props.blockedReason}>
            {props.okLabel ?? t('ui:button.ok')}
          </Button>
          <Button onPress={props.onCancel}>{t('ui:button.cancel')}</Button>
        </>
      }
    >
      {props.children}
    </Dialog>
  );
}
