import { type ReactNode, Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatClock } from '#i18n';
import { listMailboxes, SAMPLE_MAILBOXES, workstationName } from '#prompt';
import type { Session } from '#session';
import {
  Desktop,
  Icon,
  INITIAL_WINDOW_MANAGER_STATE,
  useWindowManager,
  type WindowDefinition,
  windowReducer,
} from '#ui';
import { consoleRegistry } from '../consoles.ts';
import { useWorld, useWorldValue } from '../shared/use-world.ts';
import { MailClient } from './mail-client.tsx';

const mailWindow = { width: 620, height: 520, minWidth: 320, minHeight: 220 };
const initialWindows = windowReducer(INITIAL_WINDOW_MANAGER_STATE, {
  type: 'open',
  id: 'mail',
  options: { ...mailWindow, isMaximised: true },
});

/** A user's computer on the client network. Nothing that it does changes the simulation. */
export function Workstation({ session }: { readonly session: Session }): ReactNode {
  const { t } = useTranslation(['consoles-workstation', 'consoles-cluadmin']);
  const world = useWorld(session);
  const manager = useWindowManager(initialWindows);
  const [user, setUser] = useState(1);
  const mailboxes = listMailboxes(world, SAMPLE_MAILBOXES);
  // The selected mailbox disappears from the list if mailboxes are moved.
  const mailbox = mailboxes.find((one) => one.user === user) ?? mailboxes[0];
  const name = workstationName(mailbox?.user ?? 1);
  const { load: Prompt, width, height } = consoleRegistry['command-prompt'];
  const mail = {
    id: 'mail',
    title: t('title'),
    iconName: 'mailbox',
    options: mailWindow,
    content:
      mailbox === undefined ? (
        <p className="console-notice">{t('noMailboxes')}</p>
      ) : (
        <MailClient session={session} mailboxes={mailboxes} mailbox={mailbox} onSelectUser={setUser} />
      ),
  } as const;
  const prompt = {
    id: 'command-prompt',
    title: t('consoles-cluadmin:desktop.console.command-prompt'),
    iconName: 'prompt',
    options: { ...mailWindow, width, height },
    content: (
      <Suspense fallback={<p className="console-notice">{t('consoles-cluadmin:desktop.loading')}</p>}>
        <Prompt key={name} session={session} node={name} world={world} openConsole={() => {}} />
      </Suspense>
    ),
  } as const;
  const programs = session.level.tools.includes('command-prompt') ? [mail, prompt] : [mail];
  const windows: readonly WindowDefinition[] = programs.map(({ id, title, iconName, content }) => ({
    id,
    title,
    icon: <Icon name={iconName} />,
    content,
  }));
  const shortcuts = programs.map(({ id, title, iconName, options }) => ({
    id,
    label: title,
    iconName,
    open: () => manager.actions.open(id, options),
  }));
  return (
    <Desktop
      manager={manager}
      label={name}
      windows={windows}
      startMenu={shortcuts.map(({ id, label, iconName, open }) => ({
        id,
        label,
        icon: <Icon name={iconName} />,
        onAction: open,
      }))}
      icons={shortcuts.map(({ id, label, iconName, open }) => ({
        id,
        label,
        icon: <Icon name={iconName} size={32} />,
        onOpen: open,
      }))}
      clock={<Clock session={session} />}
    />
  );
}

function Clock({ session }: { readonly session: Session }): ReactNode {
  return useWorldValue(session, ({ startsAtMs, now }) => formatClock(startsAtMs + now));
}
