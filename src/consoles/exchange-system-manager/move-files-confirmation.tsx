import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Verdict } from '#domain';
import { MessageBox } from '#ui';
import { warningTexts } from '../shared/reason-text.ts';

export interface MoveFilesConfirmationProps {
  readonly title: string;
  /** The engine's verdict on the command that moves the files. */
  readonly verdict: Verdict;
  readonly onAnswer: (isYes: boolean) => void;
}

/** Warns about the impact of moving database or log files and asks for confirmation. */
export function MoveFilesConfirmation({ title, verdict, onAnswer }: MoveFilesConfirmationProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  return (
    <MessageBox
      kind="warning"
      title={title}
      buttons={['yes', 'no']}
      defaultButton="no"
      onAnswer={(answer) => onAnswer(answer === 'yes')}
    >
      {[...warningTexts(verdict), t('question.move')].join(' ')}
    </MessageBox>
  );
}
