import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Wizard } from '#ui';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { useLicenseSelectionPage } from '../shared/license-page.tsx';
import { warningTexts } from '../shared/reason-text.ts';
import { NewJobDialog, ScheduleJobDialog } from './job-dialogs.tsx';
import { confirmableCommandBuilders, type GoExchangeDialogProps, type ServerDialogRequest } from './menus.ts';
import { ReportDialog } from './report-dialog.tsx';

/** Renders the dialog for the selected menu command. */
export function ServerActionDialog({
  kind,
  ...props
}: GoExchangeDialogProps & {
  readonly kind: ServerDialogRequest['kind'];
  readonly onCreated: (job: string) => void;
}): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  if (kind === 'newJob') return <NewJobDialog {...props} />;
  if (kind === 'plan') return <ScheduleJobDialog {...props} />;
  if (kind === 'report') return <ReportDialog {...props} />;
  if (kind === 'licence') return <LicenseWizard {...props} />;
  const {
    computer: { name: node },
    row: job,
    commands,
    onClose,
  } = props;
  const command = confirmableCommandBuilders[kind](node, job);
  return (
    <ConfirmationBox title={t('title')} onClose={onClose} onConfirm={() => commands.submit(command)}>
      {[...warningTexts(commands.query(command)), t(`question.${kind}`, { node, job })].join(' ')}
    </ConfirmationBox>
  );
}

function LicenseWizard({ world, computer, commands, onClose }: GoExchangeDialogProps): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const { page, command } = useLicenseSelectionPage('licenseGoExchange', world, computer, commands);
  const content = <p>{t('licence.summary', { node: computer.name, evs: command.evs ?? '' })}</p>;
  return (
    <Wizard
      title={t('licence.title')}
      pages={[page, { id: 'done', kind: 'finish', title: t('licence.done'), content }]}
      onFinish={() => commands.submit(command).ok && onClose()}
      onCancel={onClose}
    />
  );
}
