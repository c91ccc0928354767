import { useTranslation } from 'react-i18next';
import type { Proposal } from '#domain';
import type { Session } from '#session';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { submitWithFeedback } from '../rack-room/hardware-commands.ts';
import './proposal-card.css';

interface ProposalCardProps {
  readonly session: Session;
  readonly proposal: Proposal;
  /** Confirms an approval, and says when the change will be made. */
  readonly approvalText: string;
  /** Must move the focus, because the buttons are about to be removed. */
  readonly onAnswer: () => void;
}

/** Shows a colleague's open proposal, with buttons to approve or refuse it. */
export function ProposalCard({ session, proposal: { id }, approvalText, onAnswer }: ProposalCardProps) {
  const { t } = useTranslation('proposals');
  const answer = (approve: boolean) => {
    submitWithFeedback(session, { type: 'answerProposal', proposal: id, approve }, () =>
      approve ? approvalText : t('card.refused'),
    );
    onAnswer();
  };
  return (
    <Card className="proposal">
      <h3>{t('card.title')}</h3>
      <p>{t(`change.${id}.request`)}</p>
      <details>
        <summary>{t('card.check')}</summary>
        <p>
          <CodeText text={t(`change.${id}.check`)} />
        </p>
      </details>
      <div className="app-row">
        <ActionButton size="small" onPress={() => answer(true)}>
          {t('card.approve')}
        </ActionButton>
        <ActionButton size="small" onPress={() => answer(false)}>
          {t('card.refuse')}
        </ActionButton>
      </div>
    </Card>
  );
}
