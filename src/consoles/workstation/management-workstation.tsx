import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import { MANAGEMENT_WORKSTATION, type Session } from '#session';
import { Desktop, Icon, INITIAL_WINDOW_MANAGER_STATE, useWindowManager, windowReducer } from '#ui';
import { consoleRegistry } from '../consoles.ts';
import { Clock, ConsoleWindow, RunningConsole } from '../desktop/windows-desktop.tsx';
import { OpenHelpContext } from '../shared/help.ts';

const id = 'failover-cluster-manager';
const { icon, width, height } = consoleRegistry[id];
const options = { width, height, minWidth: 320, minHeight: 220, isMaximised: true };
const initialWindows = windowReducer(INITIAL_WINDOW_MANAGER_STATE, { type: 'open', id, options });
const openNothing = () => {};

/** The administrator's computer on the client network. The nodes run Server Core, so the console is here. */
export function ManagementWorkstation({ session }: { readonly session: Session }): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const manager = useWindowManager(initialWindows);
  const openHelp = use(OpenHelpContext);
  const title = t(`desktop.console.${id}`);
  const open = () => manager.actions.open(id, options);
  const content = (
    <ConsoleWindow title={title}>
      <RunningConsole id={id} session={session} node={MANAGEMENT_WORKSTATION} openConsole={openNothing} />
    </ConsoleWindow>
  );
  const help = openHelp && {
    label: t('desktop.help', { title }),
    onPress: () => openHelp({ kind: 'console', id }),
  };
  const shortcut = { id, label: title, icon: <Icon name={icon} />, onAction: open };
  return (
    <Desktop
      look="modern"
      manager={manager}
      label={MANAGEMENT_WORKSTATION}
      windows={[{ id, title, icon: shortcut.icon, help, content }]}
      startMenu={[
        {
          id: 'tools',
          label: t('desktop.folder.administrativeTools'),
          icon: <Icon name="folder" />,
          children: [shortcut],
        },
      ]}
      icons={[{ id, label: title, icon: <Icon name={icon} size={32} />, onOpen: open }]}
      clock={<Clock session={session} node={MANAGEMENT_WORKSTATION} />}
    />
  );
}
