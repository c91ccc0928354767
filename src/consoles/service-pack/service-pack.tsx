import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, ServicePack as Pack, World } from '#domain';
import { findNodeByName } from '#domain/selectors';
import {
  CheckBox,
  RadioGroup,
  useCloseWindow,
  useRetainedState,
  Wizard,
  WizardError,
  type WizardPage,
} from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { InstallProgressPage } from '../shared/install-progress-page.tsx';
import { getRejectionMessage, warningTexts } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { WarningList } from '../shared/warning-list.tsx';
import '../shared/windows-consoles.css';

type Page = 'welcome' | 'select' | 'progress' | 'completing';

/** Returns the service pack to preselect: SP2 if the level offers it, otherwise SP1. */
function proposedPack({ servicePacks = [] }: World): Pack {
  return servicePacks.includes(2) ? 2 : 1;
}

/**
 * The Service Pack Setup wizard (E-76). Installation continues if the window is closed and takes effect after
 * a restart.
 */
export function ServicePackSetup({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const [pack, setPack] = useRetainedState<Pack>('pack', () => proposedPack(world));
  const [page, setPage] = useRetainedState<Page>('page', 'welcome');
  const [restarts, setRestarts] = useRetainedState('restarts', true);
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const job = findLatestJob(world, computer, ['installServicePack']);
  const command: CommandOf<'installServicePack'> = { type: 'installServicePack', node, pack };
  const result = commands.query(command);
  const blocked = result.ok ? undefined : getRejectionMessage(result);
  const isDone = job?.state === 'done';
  const pages: readonly WizardPage<Page>[] = [
    {
      id: 'welcome',
      kind: 'welcome',
      title: t('servicePack.welcome'),
      content: <p>{t('servicePack.welcomeText', { node })}</p>,
    },
    {
      id: 'select',
      title: t('servicePack.select'),
      subtitle: t('servicePack.selectSub'),
      content: (
        <div className="k-stack">
          <RadioGroup
            label={t('servicePack.cds')}
            value={String(pack)}
            onChange={(id) => setPack(id === '2' ? 2 : 1)}
            options={(world.servicePacks ?? []).map((each) => ({
              id: String(each),
              label: t('servicePack.name', { pack: each }),
            }))}
          />
          <WarningList texts={warningTexts(result)} />
          <WizardError reason={blocked} />
        </div>
      ),
      canNext: result.ok,
      nextDisabledReason: blocked,
      onNext: () => {
        if (commands.submit(command).ok) setPage('progress');
        return false;
      },
    },
    {
      id: 'progress',
      title: t('servicePack.updating'),
      subtitle: t('servicePack.updatingSub'),
      content: job === null ? null : <InstallProgressPage node={computer} job={job} now={world.now} />,
      canNext: false,
      nextDisabledReason: t('components.working'),
      canBack: false,
      canCancel: false,
    },
    {
      id: 'completing',
      kind: 'finish',
      title: isDone ? t('servicePack.completing') : t('servicePack.failed'),
      content: isDone ? (
        <div className="k-stack">
          <p>{t('servicePack.done', { node })}</p>
          <CheckBox isChecked={!restarts} onChange={(later) => setRestarts(!later)}>
            {t('servicePack.later')}
          </CheckBox>
        </div>
      ) : (
        <p>{t('servicePack.failedText')}</p>
      ),
      canBack: false,
      canCancel: false,
    },
  ];
  return (
    <Wizard
      title={t('servicePack.title')}
      presentation="window"
      pages={pages}
      pageId={job?.state === 'running' ? 'progress' : page === 'progress' ? 'completing' : page}
      onPageChange={setPage}
      onFinish={() => {
        if (isDone && restarts && !commands.submit({ type: 'restartComputer', node }).ok) return;
        close();
      }}
      onCancel={close}
    />
  );
}
