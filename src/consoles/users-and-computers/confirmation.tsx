import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MessageBox } from '#ui';

export interface ConfirmationProps {
  readonly question: string;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

/** Asks before an object is deleted, disabled or reset. No is the default answer. */
export function Confirmation({ question, onConfirm, onClose }: ConfirmationProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const onAnswer = (answer: string) => {
    onClose();
    if (answer === 'yes') onConfirm();
  };
  return (
    <MessageBox
      kind="warning"
      title={t('users.title')}
      buttons={['yes', 'no']}
      defaultButton="no"
      onAnswer={onAnswer}
    >
      {question}
    </MessageBox>
  );
}
