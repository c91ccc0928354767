import { type ReactNode, useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { ActionButton } from './controls/button.tsx';
import './dialog.css';

/** A modal confirmation dialog. Cancel has the initial focus, and Escape also cancels. */
export function ConfirmDialog(props: {
  readonly title: string;
  readonly body: string;
  readonly confirm: string;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
  /** Additional buttons. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('app');
  return (
    <ModalDialog title={props.title} onClose={props.onCancel}>
      <p className="app-text">{props.body}</p>
      <div className="app-row app-dialog-actions">
        <ActionButton autoFocus onPress={props.onCancel}>
          {t('shell.cancel')}
        </ActionButton>
        {props.children}
        <ActionButton kind="danger" onPress={props.onConfirm}>
          {props.confirm}
        </ActionButton>
      </div>
    </ModalDialog>
  );
}

/** The button row at the end of a dialog. Any children precede its Close button. */
export function DialogCloseActions(props: { readonly onClose: () => void; readonly children?: ReactNode }) {
  const { t } = useTranslation('app');
  return (
    <div className="app-row app-dialog-actions">
      {props.children}
      <ActionButton onPress={props.onClose}>{t('shell.close')}</ActionButton>
    </div>
  );
}

/** A modal dialog built on the native `dialog` element. It traps focus and restores it on close. */
export function ModalDialog(props: {
  readonly title: ReactNode;
  readonly children: ReactNode;
  readonly onClose: () => void;
  /** Defaults to a small dialog. `page` fills most of the window, and its content handles scrolling. */
  readonly size?: 'wide' | 'page';
}) {
  const dialog = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  useEffect(() => {
    const element = dialog.current;
    const previousFocus = document.activeElement;
    element?.showModal();
    return () => {
      element?.close();
      if (previousFocus instanceof HTMLElement && previousFocus.isConnected) previousFocus.focus();
    };
  }, []);
  return (
    <dialog
      ref={dialog}
      className="app-dialog"
      data-size={props.size}
      aria-labelledby={titleId}
      onCancel={(event) => {
        event.preventDefault();
        props.onClose();
      }}
    >
      <h2 id={titleId}>{props.title}</h2>
      {props.children}
    </dialog>
  );
}
