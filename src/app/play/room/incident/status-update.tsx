import { type FormEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { incidentStatuses, type StatusUpdate } from '#domain';
import { formatClock } from '#i18n';
import type { Session } from '#session';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { ModalDialog } from '../../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { isPrematureStatus } from '../../pager/status-updates.ts';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { DialogFormActions } from '../dialog-form-actions.tsx';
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
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onClose();
    submitWithFeedback(session, { type: 'postStatusUpdate', to, status });
  };
  return (
    <ModalDialog title={t('update.title', { name })} onClose={onClose}>
      <form className="incident-form" onSubmit={submit}>
        <fieldset>
          <legend>{t('update.choose')}</legend>
          {incidentStatuses.map((one) => (
            <label key={one}>
              <input type="radio" name="status" checked={one === status} onChange={() => setStatus(one)} />
              {t(`update.status.${one}`)}
            </label>
          ))}
        </fieldset>
        <div role="status">{isPremature && <p className="app-notice">{t('update.stillAffected')}</p>}</div>
        <DialogFormActions submitLabel={t('update.send')} onCancel={onClose} />
      </form>
    </ModalDialog>
  );
}
