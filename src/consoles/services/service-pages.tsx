import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ServiceId, ServiceRow } from '#domain/selectors';
import { MINUTE_MS } from '#kernel/time';
import { ListBox, PasswordField, RadioGroup, Select, TextField } from '#ui';
import { formatLogOnAccount } from './service-texts.ts';

/** The entries on the Log On tab. `isSaved` is true from Apply until the next edit. */
export interface PasswordDraft {
  readonly password: string;
  readonly confirmation: string;
  readonly isSaved: boolean;
}

interface LogOnPageProps {
  readonly row: ServiceRow;
  readonly draft: PasswordDraft;
  /** Why the password cannot be saved, or an empty string. */
  readonly problem: string;
  readonly onChange: (draft: PasswordDraft) => void;
}

/** The Log On tab. Only the Cluster service runs under a domain account, whose password can be set (O-24). */
export function LogOnPage({ row, draft, problem, onChange }: LogOnPageProps): ReactNode {
  const { t } = useTranslation('consoles-services');
  const isSystem = row.logOn === 'localSystem';
  return (
    <div className="k-stack">
      <RadioGroup
        label={t('properties.logOnAs')}
        options={[
          { id: 'system', label: t('properties.systemAccount') },
          { id: 'account', label: t('properties.thisAccount') },
        ]}
        value={isSystem ? 'system' : 'account'}
        onChange={() => {}}
        isDisabled
      />
      <TextField
        label={t('properties.account')}
        value={isSystem ? '' : formatLogOnAccount(t, row)}
        isReadOnly
      />
      {typeof row.logOn === 'string' ? (
        <p className="k-note">{t('properties.logOnFixed')}</p>
      ) : (
        <>
          {(['password', 'confirmation'] as const).map((field) => (
            <PasswordField
              key={field}
              label={t(`properties.${field}`)}
              value={draft[field]}
              onChange={(value) => onChange({ ...draft, [field]: value, isSaved: false })}
            />
          ))}
          <p className="k-status" role="status">
            {draft.isSaved ? t('properties.passwordSaved') : problem}
          </p>
          <p className="k-note">{t('properties.logOnHelp')}</p>
        </>
      )}
    </div>
  );
}

const failures = ['first', 'second', 'later'] as const;

/**
 * The read-only Recovery tab. Windows restarts the Cluster service after a failure (N-23) but takes no action
 * for other services.
 */
export function RecoveryPage({ row, restartMs }: { row: ServiceRow; restartMs: number }): ReactNode {
  const { t } = useTranslation('consoles-services');
  const restarts = row.id === 'cluster' && row.startType !== 'disabled';
  const note = restarts
    ? 'recoveryHelp'
    : row.untouchable === 'clustered'
      ? 'recoveryClustered'
      : 'recoveryNone';
  return (
    <div className="k-stack">
      {failures.map((failure) => (
        <Select
          key={failure}
          label={t(`properties.${failure}`)}
          labelPlacement="side"
          options={[
            { id: 'none', label: t('properties.takeNoAction') },
            { id: 'restart', label: t('properties.restartService') },
          ]}
          value={restarts ? 'restart' : 'none'}
          onChange={() => {}}
          isDisabled
        />
      ))}
      {restarts ? (
        <TextField
          label={t('properties.restartAfter')}
          value={t('properties.minutes', { count: Math.round(restartMs / MINUTE_MS) })}
          isReadOnly
          labelPlacement="side"
        />
      ) : null}
      <p className="k-note">{t(`properties.${note}`)}</p>
    </div>
  );
}

/** The Dependencies tab, which lists the service's dependencies and dependents. */
export function ServiceDependenciesPage({ row }: { row: ServiceRow }): ReactNode {
  const { t } = useTranslation('consoles-services');
  const list = (label: string, ids: readonly ServiceId[]) => (
    <ListBox
      label={label}
      options={ids.map((id) => ({ id, label: t(`service.${id}.name`) }))}
      selectedIds={[]}
      onSelect={() => {}}
      emptyText={t('properties.none')}
      rows={5}
    />
  );
  return (
    <div className="k-stack">
      {list(t('properties.needs'), row.dependsOn)}
      {list(t('properties.neededBy'), row.neededBy)}
    </div>
  );
}
