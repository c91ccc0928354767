import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { MessageBox } from '#ui';
import { type CommandRunner, useCommands } from '../shared/use-commands.tsx';
import { findStartError, type StartError } from './service-controls.ts';

/** Returns a command runner that also reports a service that fails to start, and the message box to render. */
export function useServiceCommands(
  session: Session,
  node: string,
): { readonly commands: CommandRunner; readonly startErrorBox: ReactNode } {
  const { t } = useTranslation('consoles-services');
  const commands = useCommands(session);
  const [error, setError] = useState<StartError | null>(null);
  const submit: CommandRunner['submit'] = (command) => {
    const before = session.frame().world;
    const result = commands.submit(command);
    if (command.type === 'startClusterService') setError(findStartError(before, session.frame().world, node));
    return result;
  };
  const startErrorBox =
    error === null ? null : (
      <MessageBox kind="error" title={t('startError.title')} onAnswer={() => setError(null)}>
        <p>{t('startError.text', { node })}</p>
        <p>{t(`startError.e${error}`)}</p>
        <p>{t('startError.details')}</p>
      </MessageBox>
    );
  return { commands: { ...commands, submit }, startErrorBox };
}
