import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { answersByQuestion, type StatusUpdate } from '#domain';
import { formatClock } from '#i18n';
import type { Session } from '#session';
import type { PagerMessage } from '../../../game/pager/pager-messages.ts';
import {
  isAnswerToManager,
  isPrematureStatus,
  listAnswers,
  type StatusRequest,
} from '../../../game/pager/status-updates.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { PagePortal } from '../../../shell/controls/page-portal.tsx';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import './incident.css';

interface ReplyProps {
  readonly session: Session;
  readonly request: StatusRequest;
  readonly message: Pick<PagerMessage, 'title' | 'body' | 'at'>;
}

/**
 * Shows the answer to a pager message, and a button that sends one. The manager responds to an answer and
 * holds the trainee to it, whereas a ticket can be updated as often as its status changes.
 */
export function PagerReply(props: ReplyProps & { readonly canReply: boolean }) {
  const { t } = useTranslation('incident');
  const { goal, startsAtMs } = useThrottledWorld(props.session);
  const [isOpen, setOpen] = useState(false);
  if (goal.incident === undefined) return null;
  const { request, message } = props;
  const answers = listAnswers(goal.incident.updates, { request, at: message.at });
  const isFinal = request.question !== 'status' && answers.length > 0;
  const sent = answers.at(isFinal ? 0 : -1);
  return (
    <div className="pager-reply">
      <div className="incident-note" aria-live="polite">
        {sent && (
          <p>
            {t('update.sent', {
              time: formatClock(startsAtMs + sent.at),
              text: t(`update.status.${sent.status}`),
            })}
          </p>
        )}
        {sent && isAnswerToManager(sent.status) && (
          <p className="pager-response">{t(`update.response.${sent.status}`)}</p>
        )}
      </div>
      {props.canReply && !isFinal && goal.outcome === 'running' && (
        <ActionButton
          size="small"
          aria-label={t('update.replyTo', { name: message.title })}
          onPress={() => setOpen(true)}
        >
          {t('update.reply')}
        </ActionButton>
      )}
      {isOpen && (
        <PagePortal>
          <StatusUpdateDialog {...props} onClose={() => setOpen(false)} />
        </PagePortal>
      )}
    </div>
  );
}

function StatusUpdateDialog(props: ReplyProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('incident');
  const { session, request, message, onClose } = props;
  const answers = answersByQuestion[request.question];
  const [status, setStatus] = useState<StatusUpdate['status']>(answers[0]);
  const isPremature = isPrematureStatus(useThrottledWorld(session), status);
  const submit = () => {
    onClose();
    submitWithFeedback(session, { type: 'postStatusUpdate', to: request.to, status });
  };
  return (
    <ModalForm
      className="incident-form"
      title={t('update.title', { name: message.title })}
      submitLabel={t('update.send')}
      onSubmit={submit}
      onClose={onClose}
    >
      <p className="app-text">{message.body}</p>
      <RadioGroupField
        label={t(`update.choose.${request.question}`)}
        options={answers.map((id) => ({ id, label: t(`update.status.${id}`) }))}
        value={status}
        onChange={setStatus}
      />
      <div role="status">{isPremature && <p className="app-notice">{t('update.stillAffected')}</p>}</div>
    </ModalForm>
  );
}
