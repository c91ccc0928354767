import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isValidTeamMessage, MAX_TEAM_MESSAGE_LENGTH } from '#classroom';
import { useStore } from '../../../platform/store/external-store.ts';
import { showNotice } from '../../../play/messages/notices.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { FieldErrors, InputField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { getMemberName } from './role-text.ts';
import type { TeamLink } from './team-link.ts';
import './team.css';

/** The share of the log that must be on the screen for its last message to be noticed. */
const VISIBLE_SHARE = 0.9;

export function TeamMessages({ team }: { readonly team: TeamLink }) {
  const { t } = useTranslation('teams');
  const members = useStore(team.members);
  const messages = useStore(team.messages);
  const unsent = useStore(team.outbox.unsent);
  const log = useRef<HTMLDivElement>(null);
  const [hasUnread, setUnread] = useState(false);
  const discard = (id: string) => {
    log.current?.focus();
    team.outbox.remove(id);
  };
  useEffect(() => notifyWhileHidden(team, log.current, setUnread), [team]);
  return (
    <>
      <div
        ref={log}
        className="team-messages"
        data-unread={hasUnread}
        role="log"
        aria-label={t('messages.title')}
        tabIndex={messages.length + unsent.length > 0 ? 0 : -1}
      >
        <div>
          {messages.map(({ n, member, text, author }) => (
            <p key={n}>
              <strong>{author ?? getMemberName(members, member)}:</strong> {text}
            </p>
          ))}
          {unsent.map(
            ({ id, action, isRejected }) =>
              action.kind === 'message' && (
                <p key={id}>
                  <strong>{getMemberName(members, team.member)}:</strong> {action.text}{' '}
                  <em className="team-unsent">{t(isRejected ? 'messages.rejected' : 'messages.unsent')}</em>{' '}
                  {isRejected && (
                    <ActionButton size="small" onPress={() => discard(id)}>
                      {t('messages.discard')}
                    </ActionButton>
                  )}
                </p>
              ),
          )}
        </div>
      </div>
      <MessageForm team={team} />
    </>
  );
}

/** Shows a teammate's new message as a notice while the log is out of view. Returns a function that stops. */
function notifyWhileHidden(
  team: TeamLink,
  log: Element | null,
  setUnread: (hasUnread: boolean) => void,
): () => void {
  let isVisible = true;
  const observer = new IntersectionObserver(
    (entries) => {
      isVisible = (entries.at(-1)?.intersectionRatio ?? 0) >= VISIBLE_SHARE;
      if (isVisible) setUnread(false);
    },
    { threshold: VISIBLE_SHARE },
  );
  if (log !== null) observer.observe(log);
  let known = team.messages.get().length;
  const unsubscribe = team.messages.subscribe(() => {
    const message = team.messages.get().slice(known).at(-1);
    known = team.messages.get().length;
    if (isVisible || message === undefined || message.member === team.member) return;
    setUnread(true);
    showNotice('done', `${getMemberName(team.members.get(), message.member)}: ${message.text}`);
  });
  return () => {
    observer.disconnect();
    unsubscribe();
  };
}

function MessageForm({ team }: { readonly team: TeamLink }) {
  const { t } = useTranslation('teams');
  const [draft, setDraft] = useState('');
  const [hasFailed, setFailed] = useState(false);
  const send = () => {
    // Text that is pasted from a console can contain tabs.
    const text = draft.replace(/\s+/g, ' ').trim();
    if (text === '') return;
    const isValid = isValidTeamMessage(text);
    setFailed(!isValid);
    if (!isValid) return;
    setDraft('');
    team.outbox.add({ kind: 'message', text });
  };
  return (
    <Form className="team-message-form" onSubmit={send}>
      <InputField label={t('messages.field')} value={draft} autoComplete="off" onChange={setDraft} />
      <ActionButton type="submit">{t('messages.send')}</ActionButton>
      <FieldErrors messages={hasFailed ? [t('messages.failed', { limit: MAX_TEAM_MESSAGE_LENGTH })] : []} />
    </Form>
  );
}
