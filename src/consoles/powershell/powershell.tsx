import { type ReactNode, use, useId, useReducer } from 'react';
import { useTranslation } from 'react-i18next';
import { powerShell } from '#prompt';
import { TerminalView } from '../command-prompt/terminal-view.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { OpenHelpContext } from '../shared/help.ts';
import './powershell.css';

/** The PowerShell window. It is the only window on Server Core, so `exit` starts a new session in it. */
export function PowerShell(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('powershell');
  const [sessionNumber, restart] = useReducer((count: number) => count + 1, 0);
  const openHelp = use(OpenHelpContext);
  const showHelp = () => openHelp?.({ kind: 'console', id: 'powershell' });
  const titleId = useId();
  return (
    <section
      className="powershell"
      data-node={props.node}
      aria-labelledby={titleId}
      onKeyDown={({ key }) => key === 'F1' && showHelp()}
    >
      <div className="powershell-title">
        <span id={titleId}>{t('window.title', { node: props.node })}</span>
        {openHelp && (
          <button type="button" aria-keyshortcuts="F1" onClick={showHelp}>
            {t('window.help')}
          </button>
        )}
      </div>
      <TerminalView
        key={sessionNumber}
        {...props}
        shell={powerShell}
        banner={t('window.banner')}
        onExit={restart}
      />
    </section>
  );
}
