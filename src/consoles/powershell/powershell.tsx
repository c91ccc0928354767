import { type ReactNode, use, useCallback, useId, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { powerShell } from '#prompt';
import { createTerminal } from '../command-prompt/terminal.ts';
import { TerminalView } from '../command-prompt/terminal-view.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { OpenHelpContext } from '../shared/help.ts';
import { findDraft, setDraft } from './drafts.ts';
import { ScriptEditor } from './script-editor.tsx';
import { getPowerShellSession } from './sessions.ts';
import './powershell.css';

/** The PowerShell window. It is the only window on Server Core, so `exit` starts a new session in it. */
export function PowerShell(props: ConsoleProps): ReactNode {
  const { t } = useTranslation('powershell');
  const control = getPowerShellSession(props.session, props.node);
  const { session, node } = props;
  const opened = useSyncExternalStore(control.subscribe, () => control.get().terminal.place.editing);
  const draft = useSyncExternalStore(session.workspace.subscribe, () => findDraft(session, node));
  const editing = draft ?? opened;
  const closeEditor = () => {
    control.closeEditor();
    setDraft(session, node, null);
  };
  const restart = useCallback(
    () => control.reset(createTerminal(props.node, powerShell)),
    [control, props.node],
  );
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
      {editing === undefined ? (
        <TerminalView {...props} control={control} banner={t('window.banner')} onExit={restart} />
      ) : (
        <ScriptEditor
          path={editing.path}
          text={editing.text}
          onChange={(text) => setDraft(session, node, { path: editing.path, text })}
          onSave={() => control.saveFile(editing.path, editing.text)}
          onClose={closeEditor}
        />
      )}
    </section>
  );
}
