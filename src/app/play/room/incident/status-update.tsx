import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { incidentStatuses, type StatusUpdate } from '#domain';
import { formatClock } from '#i18n';
import type { Session } from '#session';
import { isPrematureStatus } from '../../../game/pager/status-updates.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { RadioGroupField } from '../../../shell/controls/choice.tsx';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import './incident.css';

interface ReplyProps {
  readonly session: Session;
  /** The recipient's ID in the run's log, and their display name. */
  readonly to: string;
  readonly name: string;
}

/** Shows the latest answer to a pager message, and a button that sends a status update. */
export function PagerReply(props: ReplyProps & { readonly since: number; readonly canReply: boolean }) {
  const { t } = useTranslation('incident');
  const { goal, startsAtMs } = useThrottledWorld(props.session);
  const [isOpen, setOpen] = useState(false);
  if (goal.incident === undefined) return null;
  const sent = goal.incident.updates.findLast(({ to, at }) => to === props.to && at >= props.since);
  return (
    <div className="pager-reply">
      <p className="incident-note" aria-live="polite">
        {sent &&
          t('update.sent', {
            time: formatClock(startsAtMs + sent.at),
            text: t(`update.status.${sent.status}`),
          })}
      </p>
      {props.canReply && goal.outcome === 'running' && (
        <ActionButton
          size="small"
          aria-label={t('update.replyTo', { name: props.name })}
          onPress={() => setOpen(true)}
        >
          {t('update.reply')}
        </ActionButton>
      )}
      {isOpen && <StatusUpdateDialog {...props} onClose={() => setOpen(false)} />}
    </div>
  );
}

function StatusUpdateDialog({ session, to, name, onClose }: ReplyProps & { readonly onClose: () => void }) {
  const { t } = useTranslation('incident');
  const [status, setStatus] = useState<StatusUpdate['status']>('investigating');
  const isPremature = isPrematureStatus(useThrottledWorld(session), status);
  const submit = () => {
    onClose();
    submitWithFeedback(session, { type: 'postStatusUpdate', to, status });
  };
  return (
    <ModalForm
      className="incident-form"
      title={t('update.title', { name })}
      submitLabel={t('update.send')}
      onSubmit={submit}
      onClose={onClose}
    >
      <RadioGroupField
        label={t('update.choose')}
        options={incidentStatuses.map((id) => ({ id, label: t(`update.status.${id}`) }))}
        value={status}
        onChange={setStatus}
      />
      <div role="status">{isPremature && <p className="app-notice">{t('update.stillAffected')}</p>}</div>
    </ModalForm>
  );
}
