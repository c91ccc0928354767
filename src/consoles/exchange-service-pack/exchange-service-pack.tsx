import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ServicePack } from '#domain';
import { findNodeByName, getExchangeBuild } from '#domain/selectors';
import { formatDuration } from '#i18n';
import { RadioGroup, useCloseWindow, useRetainedState, Wizard } from '#ui';
import { PrerequisiteCheckPage } from '../shared/check-page.tsx';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { ExchangeProgressPage } from '../shared/exchange-progress-page.tsx';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import '../shared/windows-consoles.css';

/**
 * The Exchange service pack wizard, update.exe (Y-9). Setup continues if the window is closed, and it
 * restarts the node when it completes.
 */
export function ExchangeServicePackSetup({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const [pack, setPack] = useRetainedState<ServicePack>('pack', 2);
  const [page, setPage] = useRetainedState('page', 'welcome');
  const [isCanceling, setCanceling] = useState(false);
  const computer = findNodeByName(world, node);
  const job = computer === undefined ? null : findLatestJob(world, computer, ['installExchangeServicePack']);
  const isRunning = job?.state === 'running';
  // Setup can also be started elsewhere, for example at the command prompt.
  if (isRunning && page !== 'progress') setPage('progress');
  const install = { type: 'installExchangeServicePack', node, pack } as const;
  const cancel = { type: 'cancelExchangeServicePack', node } as const;
  if (computer === undefined) return null;
  const { exchange } = computer;
  const result = commands.query(install);
  const guard = { canNext: result.ok, nextDisabledReason: getRejectionMessage(result) };
  const duration = formatDuration(((result.ok ? result.simSeconds : undefined) ?? 0) * 1000);
  const isDone = job?.state === 'done';
  return (
    <>
      <Wizard
        title={t('update.title')}
        presentation="window"
        pages={[
          {
            id: 'welcome',
            kind: 'welcome',
            title: t('update.welcome'),
            content: (
              <div className="k-stack">
                <p>{t('update.welcomeText', { node })}</p>
                <p>
                  <b>
                    {exchange === null
                      ? t('update.notInstalled')
                      : t('update.installed', { version: describeExchangeVersion(exchange) })}
                  </b>
                </p>
                {exchange?.partlyUpdated === true ? (
                  <WarningList texts={[t('update.interrupted', { node })]} />
                ) : (
                  <p>{t('update.welcomeHint')}</p>
                )}
              </div>
            ),
          },
          {
            id: 'selection',
            title: t('update.selection'),
            subtitle: t('update.selectionSub'),
            content: (
              <div className="k-stack">
                <RadioGroup
                  label={t('update.packs')}
                  value={String(pack)}
                  onChange={(id) => setPack(id === '2' ? 2 : 1)}
                  options={([1, 2] as const).map((each) => ({
                    id: String(each),
                    label: t('update.pack', { pack: each, build: getExchangeBuild({ servicePack: each }) }),
                  }))}
                />
                <p>{t('update.cumulative')}</p>
              </div>
            ),
          },
          {
            id: 'checks',
            title: t('setup.checks'),
            subtitle: t('setup.checksSub'),
            content: <PrerequisiteCheckPage result={result} action="update" />,
            ...guard,
          },
          {
            id: 'summary',
            title: t('setup.summary'),
            subtitle: t('setup.summarySub'),
            content: result.ok ? (
              <div className="k-stack">
                <WarningList texts={warningTexts(result)} />
                <p>
                  {t('update.summaryText', { node, version: describeExchangeVersion({ servicePack: pack }) })}
                </p>
                <p>{t('update.restart', { node, duration })}</p>
                <p>{t('update.next')}</p>
              </div>
            ) : (
              <PrerequisiteCheckPage result={result} action="update" />
            ),
            ...guard,
            onNext: () => {
              commands.submit(install);
              return false;
            },
          },
          {
            id: 'progress',
            title: t('setup.progress'),
            subtitle: t('update.progressSub', { node }),
            content: job === null ? null : <ExchangeProgressPage node={node} job={job} now={world.now} />,
            canNext: false,
            nextDisabledReason: t('setup.working'),
            canBack: false,
          },
          {
            id: 'completion',
            kind: 'finish',
            title: isDone ? t('setup.completion') : t('setup.failed'),
            content: <p>{isDone ? t('update.done', { node }) : t('update.interrupted', { node })}</p>,
            canBack: false,
            canCancel: false,
          },
        ]}
        pageId={page === 'progress' && !isRunning ? 'completion' : page}
        onPageChange={setPage}
        onFinish={close}
        onCancel={isRunning ? () => setCanceling(true) : close}
      />
      {isCanceling && isRunning ? (
        <ConfirmationBox
          title={t('update.title')}
          onClose={() => setCanceling(false)}
          onConfirm={() => commands.submit(cancel)}
        >
          <p>{warningTexts(commands.query(cancel)).join(' ')}</p>
          <p>{t('update.confirmCancel')}</p>
        </ConfirmationBox>
      ) : null}
    </>
  );
}
