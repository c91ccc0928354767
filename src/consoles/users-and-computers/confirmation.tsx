import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';

export interface ConfirmationProps {
  readonly question: string;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

/** Asks before an object is deleted, disabled or reset. No is the default answer. */
export function Confirmation({ question, onConfirm, onClose }: ConfirmationProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <ConfirmationBox title={t('users.title')} onClose={onClose} onConfirm={onConfirm}>
      {question}
    </ConfirmationBox>
  );
}
