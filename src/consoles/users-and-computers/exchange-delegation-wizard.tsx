import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeDelegation, World } from '#domain';
import { exchangeDelegations } from '#domain/selectors';
import { Button, Icon, ListBox, useRetainedState, Wizard, type WizardPage } from '#ui';
import type { ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { formatPrincipal } from '../shared/principals.ts';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { submitChanges } from '../shared/submission.ts';
import type { CommandRunner } from '../shared/use-commands.tsx';
import { DelegateExchangeRoleDialog } from './delegate-control.tsx';
import {
  buildDelegationCommands,
  type ExchangeDelegationPageId,
  withExchangeDelegation,
  withoutDelegation,
} from './delegation.ts';

export interface ExchangeDelegationWizardProps extends ConsoleDialogProps {
  readonly world: World;
}

/**
 * The Exchange Administration Delegation Wizard. It submits `delegateExchange` for each changed role (E-35).
 */
export function ExchangeDelegationWizard({
  world,
  commands,
  onClose,
}: ExchangeDelegationWizardProps): ReactNode {
  const { t } = useTranslation(['consoles-exchange', 'values']);
  const [page, setPage] = useRetainedState<ExchangeDelegationPageId>('delegation.page', 'welcome');
  const before = exchangeDelegations(world);
  const [list, setList] = useRetainedState('delegation.list', before);
  const changes = buildDelegationCommands(before, list);
  const [first] = changes;
  const rejection = first === undefined ? '' : getRejectionMessage(commands.query(first));
  const formatEntry = ({ account, role }: ExchangeDelegation) =>
    t('delegation.line', {
      account: formatPrincipal(world, account),
      role: t(`values:exchangeRole.${role}`),
    });
  const pages: readonly WizardPage<ExchangeDelegationPageId>[] = [
    {
      id: 'welcome',
      kind: 'welcome',
      title: t('delegation.welcome'),
      content: <p>{t('delegation.welcomeText')}</p>,
    },
    {
      id: 'users',
      title: t('delegation.users'),
      subtitle: t('delegation.usersSub'),
      content: (
        <UsersPage
          world={world}
          commands={commands}
          list={list}
          setList={setList}
          formatEntry={formatEntry}
        />
      ),
      canNext: first !== undefined && rejection === '',
      nextDisabledReason: first === undefined ? t('delegation.nothingToDo') : rejection,
    },
    {
      id: 'summary',
      kind: 'finish',
      title: t('delegation.summary'),
      content: (
        <div className="k-stack">
          <p>{t('delegation.summaryText')}</p>
          <ul className="k-summary">
            {list.map((entry) => (
              <li key={entry.account}>{formatEntry(entry)}</li>
            ))}
          </ul>
        </div>
      ),
    },
  ];
  return (
    <Wizard
      title={t('delegation.title')}
      pages={pages}
      pageId={page}
      onPageChange={setPage}
      onFinish={() => submitChanges({ commands, changes }) && onClose()}
      onCancel={onClose}
    />
  );
}

interface UsersPageProps {
  readonly world: World;
  readonly commands: CommandRunner;
  readonly list: readonly ExchangeDelegation[];
  readonly setList: (list: readonly ExchangeDelegation[]) => void;
  readonly formatEntry: (entry: ExchangeDelegation) => string;
}

function UsersPage({ world, commands, list, setList, formatEntry }: UsersPageProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const [selected, setSelected] = useState<string | null>(null);
  const [dialog, setDialog] = useState<'add' | 'edit' | null>(null);
  const chosen = list.find(({ account }) => account === selected) ?? null;
  const reason = chosen === null ? t('delegation.chooseFirst') : undefined;
  return (
    <div className="k-stack">
      <p>{t('delegation.usersText')}</p>
      <ListBox
        label={t('delegation.list')}
        options={list.map((entry) => ({
          id: entry.account,
          label: formatEntry(entry),
          icon: <Icon name="user" />,
        }))}
        selectedIds={chosen === null ? [] : [chosen.account]}
        onSelect={([id]) => setSelected(id ?? null)}
        rows={5}
      />
      <div className="k-row">
        <Button onPress={() => setDialog('add')}>{t('delegation.add')}</Button>
        <Button isDisabled={chosen === null} reason={reason} onPress={() => setDialog('edit')}>
          {t('delegation.edit')}
        </Button>
        <Button
          isDisabled={chosen === null}
          reason={reason}
          onPress={() => chosen !== null && setList(withoutDelegation(list, chosen.account))}
        >
          {t('delegation.remove')}
        </Button>
      </div>
      {dialog === null ? null : (
        <DelegateExchangeRoleDialog
          world={world}
          commands={commands}
          entry={dialog === 'edit' ? chosen : null}
          onClose={() => setDialog(null)}
          onChoose={({ account, role }) => {
            setList(withExchangeDelegation(list, account, role));
            setSelected(account);
            setDialog(null);
          }}
        />
      )}
    </div>
  );
}
