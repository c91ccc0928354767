import type { ReactNode } from 'react';
import { MessageBox, type MessageButton } from '#ui';

export interface ConfirmationBoxProps {
  readonly title: string;
  readonly children: ReactNode;
  /** Use `warning` (the default) for a risky action and `question` for a harmless one. */
  readonly kind?: 'warning' | 'question';
  /** The buttons that confirm and decline. The default is Yes and No. */
  readonly buttons?: readonly [confirm: MessageButton, decline: MessageButton] | undefined;
  /** Whether Enter confirms. By default, it confirms a question and declines a warning. */
  readonly isConfirmDefault?: boolean;
  readonly onConfirm: () => void;
  /** Called for either answer, before `onConfirm`. */
  readonly onClose: () => void;
}

/** Asks the user to confirm an action. */
export function ConfirmationBox({
  title,
  children,
  kind = 'warning',
  buttons = ['yes', 'no'],
  isConfirmDefault = kind === 'question',
  onConfirm,
  onClose,
}: ConfirmationBoxProps): ReactNode {
  const [confirm, decline] = buttons;
  return (
    <MessageBox
      kind={kind}
      title={title}
      buttons={buttons}
      defaultButton={isConfirmDefault ? confirm : decline}
      onAnswer={(answer) => {
        onClose();
        if (answer === confirm) onConfirm();
      }}
    >
      {children}
    </MessageBox>
  );
}
