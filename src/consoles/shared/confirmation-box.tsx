import type { ReactNode } from 'react';
import { MessageBox } from '#ui';

interface ConfirmationBoxProps {
  readonly title: string;
  readonly children: ReactNode;
  readonly onConfirm: () => void;
  /** Called for either answer, before `onConfirm`. */
  readonly onClose: () => void;
}

/** Warns about a risky action and asks for confirmation. No is the default answer. */
export function ConfirmationBox({ title, children, onConfirm, onClose }: ConfirmationBoxProps): ReactNode {
  return (
    <MessageBox
      kind="warning"
      title={title}
      buttons={['yes', 'no']}
      defaultButton="no"
      onAnswer={(answer) => {
        onClose();
        if (answer === 'yes') onConfirm();
      }}
    >
      {children}
    </MessageBox>
  );
}
