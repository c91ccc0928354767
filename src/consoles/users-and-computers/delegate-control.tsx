import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeDelegation, ExchangeRole, World } from '#domain';
import { exchangeRoles } from '#domain/selectors';
import { ComboBox, FormDialog, MessageBox, Select, TextField } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { formatPrincipal, listAccountsAndAdminGroups, toStoredPrincipalName } from '../shared/principals.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';

export interface DelegateExchangeRoleDialogProps extends ConsoleDialogProps {
  readonly world: World;
  /** The delegation being edited, or null when adding one. */
  readonly entry: ExchangeDelegation | null;
  readonly onChoose: (entry: ExchangeDelegation) => void;
}

/** The Delegation Wizard's dialog for choosing an account or group and its Exchange role (E-35). */
export function DelegateExchangeRoleDialog({
  world,
  commands,
  entry,
  onClose,
  onChoose,
}: DelegateExchangeRoleDialogProps): ReactNode {
  const { t } = useTranslation(['consoles-exchange', 'values']);
  const [typed, setTyped] = useState('');
  const [role, setRole] = useState<ExchangeRole>(entry?.role ?? 'viewOnly');
  const [problem, setProblem] = useState('');
  const formatName = (name: string) => formatPrincipal(world, name);
  const send = () => {
    const account = entry?.account ?? toStoredPrincipalName(world, typed);
    const result = commands.query({ type: 'delegateExchange', account, role });
    if (account === '') setProblem(t('delegation.nameMissing'));
    // The wizard page reports role errors, because the role can still change before Finish.
    else if (!result.ok && result.reason === 'account.unknown') setProblem(getRejectionMessage(result));
    else onChoose({ account, role });
  };
  const title = t('delegation.control');
  return (
    <>
      <FormDialog title={title} width={27} onOk={send} onCancel={onClose}>
        <div className="k-stack">
          {entry === null ? (
            <ComboBox
              label={t('delegation.group')}
              options={listAccountsAndAdminGroups(world).map((name) => ({
                id: name,
                label: formatName(name),
              }))}
              value={typed}
              onChange={setTyped}
              shouldFocus
            />
          ) : (
            <TextField label={t('delegation.group')} value={formatName(entry.account)} isReadOnly />
          )}
          <Select
            label={t('delegation.role')}
            value={role}
            onChange={setRole}
            options={exchangeRoles.map((id) => ({ id, label: t(`values:exchangeRole.${id}`) }))}
          />
        </div>
      </FormDialog>
      {problem === '' ? null : (
        <MessageBox kind="warning" title={title} onAnswer={() => setProblem('')}>
          {problem}
        </MessageBox>
      )}
    </>
  );
}
