import type { ModuleQuestion } from 'virtual:learning-path';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Ballot } from '#classroom';
import { CodeText } from '../../../shell/code-text.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { localize } from '../../../shell/module-title.ts';
import { getOptionLetter } from './option-letter.ts';
import { useVote } from './use-vote.ts';
import './ballot.css';

/** Asks for a prediction. After the trainee closes the dialog, a button lets them return to it. */
export function BallotDialog(props: {
  readonly ballot: Ballot;
  readonly question: ModuleQuestion;
  readonly token: string;
}) {
  const { t } = useTranslation('presenter');
  const { ballot, question, token } = props;
  const [isOpen, setOpen] = useState(ballot.choice === null);
  const { choice, status, problem, vote } = useVote(ballot, token);
  const options = question.options.map(({ id, text }, index) => ({
    id,
    label: <CodeText text={`${getOptionLetter(index)}. ${localize(text)}`} />,
  }));
  return (
    <aside aria-label={t('ballot.title')}>
      <ActionButton className="ballot-button" kind="primary" onPress={() => setOpen(true)}>
        {t(choice === null ? 'ballot.vote' : 'ballot.change')}
      </ActionButton>
      {isOpen && (
        <ModalDialog title={t('ballot.title')} onClose={() => setOpen(false)}>
          <RadioGroupField
            className="ballot-options"
            label={<CodeText text={localize(question.text)} />}
            options={options}
            value={choice ?? ''}
            onChange={vote}
          />
          {problem === null ? (
            <p role="status">{t(`ballot.${status}`)}</p>
          ) : (
            <p className="app-notice" data-kind="error" role="alert">
              {t(problem.code === 'pollClosed' ? 'ballot.closed' : 'ballot.failed')}
            </p>
          )}
          <DialogCloseActions onClose={() => setOpen(false)} />
        </ModalDialog>
      )}
    </aside>
  );
}
