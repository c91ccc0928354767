import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import { findLicenseProblem, findNodeByName } from '#domain/selectors';
import { useCloseWindow, useRetainedState, Wizard, type WizardPage } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { useLicenseSelectionPage } from '../shared/license-page.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import '../shared/windows-consoles.css';

/**
 * The GOexchange Server installer, which prompts for a virtual server on this node (GX-43). If the program is
 * already installed, it uninstalls it.
 */
export function GoExchangeSetup(props: ConsoleProps): ReactNode {
  const computer = findNodeByName(props.world, props.node);
  return computer === undefined ? null : <Setup {...props} computer={computer} />;
}

function Setup({
  session,
  node,
  world,
  computer,
}: ConsoleProps & { readonly computer: ComputerNode }): ReactNode {
  const { t } = useTranslation('consoles-goexchange');
  const commands = useCommands(session);
  const close = useCloseWindow();
  const [isUninstall] = useRetainedState('isUninstall', computer.goexchange !== undefined);
  const { page, command } = useLicenseSelectionPage('installGoExchange', world, computer, commands);
  const names = { node, evs: computer.goexchange?.evs ?? '' };
  const removal: WizardPage = {
    id: 'remove',
    title: t('setup.remove'),
    content: <p>{t('setup.removeText', names)}</p>,
    onNext: () => commands.submit({ type: 'uninstallGoExchange', node }).ok,
  };
  const installed = findLicenseProblem(world, computer) === null ? 'setup.installed' : 'setup.demo';
  const pages: readonly WizardPage[] = [
    {
      id: 'welcome',
      kind: 'welcome',
      title: t('setup.welcome'),
      content: <p>{t(isUninstall ? 'setup.there' : 'setup.welcomeText', names)}</p>,
    },
    isUninstall ? removal : { ...page, onNext: () => commands.submit(command).ok },
    {
      id: 'done',
      kind: 'finish',
      title: t('setup.done'),
      content: <p>{t(computer.goexchange === undefined ? 'setup.removed' : installed, names)}</p>,
      canBack: false,
      canCancel: false,
    },
  ];
  return (
    <Wizard title={t('setup.title')} presentation="window" pages={pages} onFinish={close} onCancel={close} />
  );
}
