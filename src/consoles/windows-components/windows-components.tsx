import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, WindowsComponent } from '#domain';
import { findNodeByName } from '#domain/selectors';
import { useCloseWindow, useRetainedState, Wizard, WizardError, type WizardPage } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { InstallProgressPage } from '../shared/install-progress-page.tsx';
import { getRejectionMessage } from '../shared/reason-text.ts';
import { findLatestJob } from '../shared/setup-progress.ts';
import { useCommands } from '../shared/use-commands.tsx';
import { buildInstallComponentsCommand } from './component-choice.ts';
import { ComponentSelectionPage } from './select-page.tsx';
import '../shared/windows-consoles.css';

type Page = 'select' | 'progress' | 'completing';

/**
 * The Windows Components Wizard, which installs Exchange's prerequisites (E-33). Installation continues if
 * the window is closed.
 */
export function WindowsComponentsWizard({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const [chosen, setChosen] = useRetainedState<readonly WindowsComponent[]>('chosen', []);
  const [page, setPage] = useRetainedState<Page>('page', 'select');
  const computer = findNodeByName(world, node);
  if (computer === undefined) return null;
  const job = findLatestJob(world, computer, ['installWindowsComponents']);
  const isRunning = job?.state === 'running';
  const command = buildInstallComponentsCommand(node, chosen);
  const result = commands.query(command);
  const blocked = chosen.length === 0 ? t('components.nothing') : getRejectionMessage(result);
  const startInstall = () => {
    if (!commands.submit(command).ok) return false;
    setPage('progress');
    return false;
  };
  const pages: readonly WizardPage<Page>[] = [
    {
      id: 'select',
      title: t('components.select'),
      subtitle: t('components.selectSub'),
      content: (
        <div className="k-stack">
          <ComponentSelectionPage node={computer} chosen={chosen} onChange={setChosen} />
          <WizardError reason={blocked === '' ? undefined : blocked} />
        </div>
      ),
      canNext: chosen.length > 0 && result.ok,
      nextDisabledReason: blocked === '' ? undefined : blocked,
      onNext: startInstall,
    },
    {
      id: 'progress',
      title: t('components.configuring'),
      subtitle: t('components.configuringSub'),
      content: job === null ? null : <InstallProgressPage node={computer} job={job} now={world.now} />,
      canNext: false,
      nextDisabledReason: t('components.working'),
      canBack: false,
      canCancel: false,
    },
    {
      id: 'completing',
      kind: 'finish',
      title: job?.state === 'failed' ? t('components.failed') : t('components.completing'),
      content: <Completing node={computer} isDone={job?.state === 'done'} />,
      canBack: false,
      canCancel: false,
    },
  ];
  return (
    <Wizard
      title={t('components.title')}
      presentation="window"
      pages={pages}
      pageId={isRunning ? 'progress' : page === 'progress' ? 'completing' : page}
      onPageChange={setPage}
      onFinish={close}
      onCancel={close}
    />
  );
}

function Completing({ node, isDone }: { node: ComputerNode; isDone: boolean }): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  if (!isDone) return <p>{t('components.failedText')}</p>;
  return (
    <div className="k-stack">
      <p>{t('components.done')}</p>
      <p>{t('components.nowInstalled', { node: node.name })}</p>
      <ul className="k-summary">
        {node.windowsComponents.map((component) => (
          <li key={component}>{t(`values:windowsComponent.${component}`)}</li>
        ))}
      </ul>
    </div>
  );
}
