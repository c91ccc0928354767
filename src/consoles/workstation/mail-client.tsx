import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ClientKind } from '#domain';
import { formatClock } from '#i18n';
import { listClientKindsInUse, type Mailbox } from '#prompt';
import type { Session } from '#session';
import { Button, GroupBox, Icon, Select } from '#ui';
import { addTestMessage, connect, type MailSession } from './mail-session.ts';
import './mail-client.css';

interface MailClientProps {
  readonly session: Session;
  readonly mailboxes: readonly Mailbox[];
  readonly mailbox: Mailbox;
  readonly onSelectUser: (user: number) => void;
}

/** Clients in the same family report a symptom in the same words. */
const familyByClient = {
  outlook: 'outlook',
  outlookCached: 'outlook',
  owa: 'browser',
  pop3: 'internetMail',
  imap4: 'internetMail',
} as const satisfies Readonly<Record<ClientKind, string>>;

/** A mail client that shows only what a user would see. */
export function MailClient({ session, mailboxes, mailbox, onSelectUser }: MailClientProps): ReactNode {
  const { t } = useTranslation(['consoles-workstation', 'room']);
  const clients = listClientKindsInUse(session.frame().world);
  const [client, setClient] = useState<ClientKind>(clients[0] ?? 'outlook');
  const [attempts, setAttempts] = useState<Readonly<Record<string, MailSession>>>({});
  const profile = `${mailbox.alias} ${client}`;
  const attempt = attempts[profile];
  const messages = attempt?.messages ?? [];
  const connectWith = (outgoing: MailSession['messages']) =>
    setAttempts({ ...attempts, [profile]: connect(session.frame().world, mailbox.alias, client, outgoing) });
  return (
    <div className="mail-client">
      <div className="mail-profile">
        <Select
          label={t('mailbox')}
          value={String(mailbox.user)}
          options={mailboxes.map(({ user, alias, evs, placed }) => ({
            id: String(user),
            label: t('mailboxOption', { alias, server: evs.name, store: placed.store.name }),
          }))}
          onChange={(id) => onSelectUser(Number(id))}
        />
        <Select
          label={t('client')}
          value={client}
          options={clients.map((id) => ({ id, label: t(`room:ways.kind.${id}`) }))}
          onChange={setClient}
        />
      </div>
      <div className="mail-actions">
        <Button onPress={() => connectWith(messages)}>{t('connect')}</Button>
        <Button onPress={() => connectWith(addTestMessage(messages))}>{t('send')}</Button>
      </div>
      <div className="mail-results" role="status">
        <GroupBox label={t('connection')}>
          {attempt === undefined ? (
            <p>{t('notConnected')}</p>
          ) : (
            <ConnectionResult attempt={attempt} client={client} mailbox={mailbox} />
          )}
        </GroupBox>
        <GroupBox label={t('messages')}>
          {messages.length === 0 && <p>{t('noMessages')}</p>}
          {messages.map(({ number, status }) => (
            <p key={number} className="mail-line">
              <Icon name={status === 'delivered' ? 'ok' : 'event-warning'} />
              <span>{t(`message.${status}`, { number })}</span>
            </p>
          ))}
        </GroupBox>
      </div>
    </div>
  );
}

function ConnectionResult(props: {
  readonly attempt: MailSession;
  readonly client: ClientKind;
  readonly mailbox: Mailbox;
}): ReactNode {
  const { t } = useTranslation('consoles-workstation');
  const { client } = props;
  const { symptom, atMs } = props.attempt;
  const describe = (): string => {
    if (symptom === null) return t('connected', { alias: props.mailbox.alias });
    // Cached Exchange Mode hides the error and keeps working on the local copy (F-52).
    if (client === 'outlookCached') return t('workingOffline');
    if (symptom === 'sslRequired' || symptom === 'noWebSite') return t(symptom);
    return t(`symptom.${familyByClient[client]}.${symptom}`);
  };
  return (
    <>
      <p className="mail-line">
        <Icon name={symptom === null ? 'ok' : 'event-error'} />
        <span>{describe()}</span>
      </p>
      <p>{t('lastAttempt', { time: formatClock(atMs) })}</p>
    </>
  );
}
