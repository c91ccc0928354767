import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { findEvsByName } from '#domain/selectors';
import { formatDuration } from '#i18n';
import { TextField, useRetainedState, Wizard, type WizardPage } from '#ui';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { ManagerDialogProps } from './manager-dialog-props.ts';
import { MergeReport } from './merge-report.tsx';
import { buildRecoverMailboxDataCommand, findLatestMerge } from './recovery-forms.ts';
import { RejectionOrWarnings } from './warning-notes.tsx';

/** The Recover Mailbox Data task of the Exchange Task Wizard (D-56). It continues after the wizard closes. */
export function MergeWizard({
  dialog: { place },
  world,
  node,
  commands,
  onClose,
}: ManagerDialogProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const job = findLatestMerge(world, place);
  const [pageId, setPageId] = useRetainedState(
    'merge.pageId',
    job?.state === 'running' ? 'progress' : 'welcome',
  );
  const command = buildRecoverMailboxDataCommand(place, node);
  const result = commands.query(command);
  const originalGroup = findEvsByName(world, place.server)?.recoveryGroup?.recovers ?? '';
  const pages: readonly WizardPage[] = [
    { id: 'welcome', kind: 'welcome', title: t('move.welcome'), content: <p>{t('merge.welcomeText')}</p> },
    {
      id: 'target',
      title: t('merge.title'),
      subtitle: t('merge.targetSub'),
      canNext: result.ok,
      nextDisabledReason: getRejectionMessage(result),
      onNext: () => commands.submit(command).ok,
      content: (
        <div className="k-stack">
          <TextField label={t('merge.from')} value={`${place.storageGroup} / ${place.store}`} isReadOnly />
          <TextField label={t('merge.to')} value={`${originalGroup} / ${place.store}`} isReadOnly />
          <p>{t('merge.help')}</p>
          {result.ok ? (
            <p>{t('move.summaryTakes', { time: formatDuration((result.simSeconds ?? 0) * 1000) })}</p>
          ) : null}
          <RejectionOrWarnings result={result} />
        </div>
      ),
    },
    {
      id: 'progress',
      title: t(`merge.heading.${job?.state ?? 'running'}`),
      canBack: false,
      content: job === undefined ? null : <MergeReport job={job} world={world} />,
    },
  ];
  return (
    <Wizard
      title={t('move.title')}
      pages={pages}
      pageId={pageId}
      onPageChange={setPageId}
      onFinish={onClose}
      onCancel={onClose}
    />
  );
}
