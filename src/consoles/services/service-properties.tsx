import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import type { ServiceRow, StartType } from '#domain/selectors';
import { Button, Select, TextField, useRetainedState } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { checkServiceAction, type ServiceAction } from './service-controls.ts';
import { LogOnPage, type PasswordDraft, RecoveryPage, ServiceDependenciesPage } from './service-pages.tsx';
import { formatDescription, formatDisplayName, formatUnavailableReason } from './service-texts.ts';

export interface ServicePropertiesProps extends ConsoleDialogProps {
  readonly row: ServiceRow;
  readonly node: string;
  /** The delay in ms before Windows restarts a failed Cluster service (N-23). */
  readonly restartMs: number;
}

const emptyDraft: PasswordDraft = { password: '', confirmation: '', isSaved: false };

/**
 * A service's property sheet. As in Windows, Start and Stop take effect immediately, while a new startup
 * type or password requires OK or Apply (E-23).
 */
export function ServiceProperties(props: ServicePropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-services');
  const { row, node, commands, onClose } = props;
  const [chosen, setChosen] = useRetainedState<StartType>('service.chosen', row.startType);
  const [draft, setDraft] = useRetainedState('service.draft', emptyDraft);
  const hasPassword = draft.password !== '' || draft.confirmation !== '';
  const setPassword = { type: 'setServicePassword', node, password: draft.password } as const;
  const mismatch = draft.password === draft.confirmation ? '' : t('properties.passwordMismatch');
  const problem = hasPassword ? getRejectionMessage(commands.query(setPassword)) || mismatch : '';
  const changes: Command[] = [];
  if (row.settable !== null && chosen !== row.startType)
    changes.push({ type: 'setServiceStartType', node, service: row.settable, startType: chosen });
  if (hasPassword) changes.push(setPassword);
  return (
    <CommandSheet
      title={t('properties.title', { name: formatDisplayName(t, row) })}
      icon="services"
      hasApply
      validation="onSubmit"
      problem={problem}
      commands={commands}
      changes={changes}
      onApplied={() => hasPassword && setDraft({ ...emptyDraft, isSaved: true })}
      onClose={onClose}
      tabs={[
        {
          id: 'general',
          label: t('properties.general'),
          content: <GeneralPage {...props} startType={chosen} onStartType={setChosen} />,
        },
        {
          id: 'logOn',
          label: t('properties.logOnTab'),
          content: <LogOnPage row={row} draft={draft} problem={problem} onChange={setDraft} />,
        },
        {
          id: 'recovery',
          label: t('properties.recovery'),
          content: <RecoveryPage row={row} restartMs={props.restartMs} />,
        },
        {
          id: 'dependencies',
          label: t('properties.dependencies'),
          content: <ServiceDependenciesPage row={row} />,
        },
      ]}
    />
  );
}

const startTypes = ['automatic', 'manual', 'disabled'] as const;

interface GeneralPageProps extends ServicePropertiesProps {
  readonly startType: StartType;
  readonly onStartType: (startType: StartType) => void;
}

function GeneralPage({ row, node, commands, startType, onStartType }: GeneralPageProps): ReactNode {
  const { t } = useTranslation('consoles-services');
  const [parameters, setParameters] = useState('');
  const button = (action: ServiceAction) => {
    const control = checkServiceAction(row, action, node, parameters, commands.query);
    return (
      <Button
        isDisabled={!control.isOpen}
        reason={formatUnavailableReason(t, control)}
        keepsFocus
        onPress={() => control.isOpen && commands.submit(control.command)}
      >
        {t(`menu.${action}`)}
      </Button>
    );
  };
  const start = checkServiceAction(row, 'start', node, '', commands.query);
  const canType = row.id === 'cluster' && start.isOpen;
  return (
    <div className="k-stack">
      <TextField label={t('properties.serviceName')} value={row.name} isReadOnly labelPlacement="side" />
      <TextField
        label={t('properties.displayName')}
        value={formatDisplayName(t, row)}
        isReadOnly
        labelPlacement="side"
      />
      <TextField
        label={t('properties.description')}
        value={formatDescription(t, row)}
        rows={3}
        isReadOnly
        labelPlacement="side"
      />
      <TextField label={t('properties.path')} value={row.program} isReadOnly />
      <Select
        label={t('properties.startType')}
        labelPlacement="side"
        options={startTypes.map((id) => ({ id, label: t(`startType.${id}`) }))}
        value={startType}
        onChange={onStartType}
        isDisabled={row.settable === null}
        description={t(row.settable === null ? 'reason.startTypeFixed' : 'reason.startTypeHere')}
      />
      <p className="k-status" role="status">
        {t('properties.status', { status: t(`status.${row.status}`) })}
      </p>
      <div className="k-row">
        {button('start')}
        {button('stop')}
        <Button isDisabled reason={t('reason.pause')}>
          {t('menu.pause')}
        </Button>
        <Button isDisabled reason={t('reason.pause')}>
          {t('menu.resume')}
        </Button>
      </div>
      <TextField
        label={t('properties.parameters')}
        value={parameters}
        onChange={setParameters}
        description={t('properties.parametersHelp')}
        isDisabled={!canType}
      />
    </div>
  );
}
