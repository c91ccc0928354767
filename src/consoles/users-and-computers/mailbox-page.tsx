import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { CheckBox, Select, TextField } from '#ui';

export interface MailboxPageProps {
  readonly alias: string;
  /** The names of the Exchange Virtual Servers. */
  readonly servers: readonly string[];
  /** The selected server, or null to create no mailbox. */
  readonly server: string | null;
  readonly onChange: (server: string | null) => void;
}

/** The page that Exchange adds to the New User wizard (O-63). */
export function MailboxPage({ alias, servers, server, onChange }: MailboxPageProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const first = servers[0] ?? null;
  return (
    <div className="k-stack">
      <CheckBox isChecked={server !== null} onChange={(isOn) => onChange(isOn ? first : null)}>
        {t('users.mailbox.create')}
      </CheckBox>
      <TextField label={t('users.mailbox.alias')} value={alias} isReadOnly isDisabled={server === null} />
      <Select
        label={t('users.mailbox.server')}
        options={servers.map((name) => ({ id: name, label: name }))}
        value={server ?? first}
        onChange={onChange}
        isDisabled={server === null}
      />
    </div>
  );
}
