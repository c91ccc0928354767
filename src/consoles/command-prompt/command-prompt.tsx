import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useCloseWindow } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { createTerminal } from './terminal.ts';
import { TerminalController } from './terminal-controller.ts';
import { TerminalView } from './terminal-view.tsx';

/** A server's Command Prompt window. */
export function CommandPrompt(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-prompt');
  const close = useCloseWindow();
  const [control] = useState(() => new TerminalController(props.session, createTerminal(props.node)));
  useEffect(() => control.watch(), [control]);
  return <TerminalView {...props} control={control} banner={t('window.banner')} onExit={close} />;
}
