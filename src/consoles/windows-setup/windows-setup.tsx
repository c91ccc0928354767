import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findNodeByName } from '#domain/selectors';
import { PasswordField, RadioGroup, TextField, useCloseWindow, Wizard, type WizardPage } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { warningTexts } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { useCommandWizard } from '../shared/use-command-wizard.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import {
  buildInstallWindowsCommand,
  createWindowsSetupSpec,
  initialWindowsSetupState,
  listAvailableEditions,
  passwordsMatch,
  type WindowsSetupPageId,
  windowsSetupPageIds,
} from './setup-form.ts';
import { WindowsSetupProgress } from './setup-progress.tsx';
import '../shared/windows-consoles.css';
import './windows-setup.css';

/**
 * The Windows Setup wizard (L-1 to L-4). It runs full screen on a bare server, or in a window when replacing
 * an existing installation.
 */
export function WindowsSetup({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const wizard = useCommandWizard(
    createWindowsSetupSpec(node),
    () => initialWindowsSetupState(world, node),
    () => 'network',
    commands,
  );
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const job = findLatestJob(world, computer, ['installWindows']);
  if (job?.state === 'running') return <WindowsSetupProgress job={job} now={world.now} />;
  const isBare = computer.edition === 'none';
  const { fields, bind } = wizard.draft;
  const command = buildInstallWindowsCommand(node, fields);
  const content: Readonly<Record<WindowsSetupPageId, ReactNode>> = {
    cd: (
      <div className="k-stack">
        {job?.state === 'failed' ? <WarningList texts={[t('windowsSetup.interrupted')]} /> : null}
        <p>{t('windowsSetup.cdText')}</p>
        <RadioGroup
          label={t('windowsSetup.cdLabel')}
          {...bind('edition')}
          options={listAvailableEditions(world).map((id) => ({
            id,
            label: t(`system.edition.${id}`),
            description: t(`windowsSetup.about.${id}`),
          }))}
        />
      </div>
    ),
    identity: (
      <div className="k-stack">
        <p>{t('windowsSetup.identityText')}</p>
        <TextField label={t('windowsSetup.name')} {...bind('name')} maxLength={15} />
        <PasswordField label={t('windowsSetup.password')} {...bind('password')} />
        <PasswordField
          label={t('windowsSetup.confirmation')}
          {...bind('confirmation')}
          error={passwordsMatch(fields) ? undefined : t('windowsSetup.passwordsDiffer')}
        />
      </div>
    ),
    // Joining a domain requires IP addresses, which are configured later in Network Connections.
    network: (
      <div className="k-stack">
        <p>{t('windowsSetup.networkText')}</p>
        <RadioGroup
          label={t('windowsSetup.memberOf')}
          value="workgroup"
          onChange={() => {}}
          options={[
            { id: 'workgroup', label: t('windowsSetup.inWorkgroup') },
            { id: 'domain', label: t('windowsSetup.inDomain'), isDisabled: true },
          ]}
        />
        <TextField label={t('windowsSetup.workgroup')} {...bind('workgroup')} maxLength={15} />
        <p className="k-note">{t('windowsSetup.domainLater')}</p>
      </div>
    ),
    summary: (
      <div className="k-stack">
        <ul className="k-summary">
          <li>{t(`system.edition.${fields.edition}`)}</li>
          <li>{t('windowsSetup.summaryName', { name: fields.name.trim() })}</li>
          <li>{t('windowsSetup.summaryWorkgroup', { workgroup: fields.workgroup.trim() })}</li>
          <li>{t('windowsSetup.summaryDrive')}</li>
        </ul>
        <WarningList texts={warningTexts(commands.query(command))} />
      </div>
    ),
  };
  const gate = (id: WindowsSetupPageId) =>
    id === 'identity' && !passwordsMatch(fields)
      ? { canNext: false, nextDisabledReason: t('windowsSetup.passwordsDiffer') }
      : wizard.gate(id);
  const pages = windowsSetupPageIds.map(
    (id): WizardPage<WindowsSetupPageId> => ({
      id,
      title: t(`windowsSetup.${id}`),
      subtitle: t(`windowsSetup.${id}Sub`),
      kind: id === 'summary' ? 'finish' : 'interior',
      content: content[id],
      ...gate(id),
      canCancel: !isBare,
    }),
  );
  return (
    <div className="ws-screen" data-bare={isBare}>
      <Wizard
        title={t('windowsSetup.title')}
        presentation="window"
        pages={pages}
        pageId={wizard.page}
        onPageChange={wizard.goTo}
        finishLabel={t('windowsSetup.install')}
        onFinish={wizard.submit}
        onCancel={isBare ? () => {} : close}
      />
    </div>
  );
}
