import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { MessageBox } from '#ui';

/** Asks a question. Either answer closes the prompt. */
export function YesNoPrompt(props: {
  readonly question: string;
  readonly onYes: () => void;
  readonly onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-backup');
  return (
    <MessageBox
      kind="question"
      title={t('title')}
      buttons={['yes', 'no']}
      onAnswer={(answer) => {
        props.onClose();
        if (answer === 'yes') props.onYes();
      }}
    >
      {props.question}
    </MessageBox>
  );
}
