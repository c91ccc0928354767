import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Verdict } from '#domain';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { warningTexts } from '../shared/reason-text.ts';

export interface MoveFilesConfirmationProps {
  readonly title: string;
  /** The engine's verdict on the command that moves the files. */
  readonly verdict: Verdict;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

/** Warns about the impact of moving database or log files and asks for confirmation. */
export function MoveFilesConfirmation({ verdict, ...box }: MoveFilesConfirmationProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <ConfirmationBox {...box}>{[...warningTexts(verdict), t('question.move')].join(' ')}</ConfirmationBox>
  );
}
