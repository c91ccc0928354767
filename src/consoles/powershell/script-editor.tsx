import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

/** The longest script that PowerShell accepts. */
const MAX_LENGTH = 65_536;

/** Edits a text file in place of the terminal. */
export function ScriptEditor(props: {
  readonly path: string;
  readonly text: string;
  /** Receives the text to save, or nothing if the changes are discarded. */
  readonly onClose: (text?: string) => void;
}): ReactNode {
  const { t } = useTranslation('powershell');
  const [text, setText] = useState(props.text);
  const [cursor, setCursor] = useState(0);
  const area = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  useEffect(() => area.current?.focus(), []);
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
    event.preventDefault();
    props.onClose(text);
  };
  return (
    <div className="powershell-editor">
      <div className="powershell-title">
        <label htmlFor={id}>{t('editor.label', { path: props.path })}</label>
        <button type="button" aria-keyshortcuts="Control+S" onClick={() => props.onClose(text)}>
          {t('editor.save')}
        </button>
        <button type="button" onClick={() => props.onClose()}>
          {t('editor.discard')}
        </button>
      </div>
      <textarea
        ref={area}
        id={id}
        data-first-focus
        value={text}
        maxLength={MAX_LENGTH}
        wrap="off"
        autoCapitalize="off"
        spellCheck={false}
        onChange={({ target }) => setText(target.value)}
        onSelect={({ currentTarget }) => setCursor(currentTarget.selectionStart)}
        onKeyDown={onKeyDown}
      />
      <p>{t('editor.position', { line: text.slice(0, cursor).split('\n').length })}</p>
    </div>
  );
}
