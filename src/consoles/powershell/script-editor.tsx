import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';

/** The longest script that PowerShell accepts. */
const MAX_LENGTH = 65_536;

/** Edits a text file in place of the terminal. */
export function ScriptEditor(props: {
  readonly path: string;
  readonly text: string;
  readonly onChange: (text: string) => void;
  /** Returns whether the file was saved. */
  readonly onSave: () => boolean;
  readonly onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('powershell');
  const { text } = props;
  const [hasFailed, setFailed] = useState(false);
  const [cursor, setCursor] = useState(0);
  const area = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  useEffect(() => area.current?.focus(), []);
  const save = () => (props.onSave() ? props.onClose() : setFailed(true));
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
    event.preventDefault();
    save();
  };
  return (
    <div className="powershell-editor">
      <div className="powershell-title">
        <label htmlFor={id}>{t('editor.label', { path: props.path })}</label>
        <button type="button" aria-keyshortcuts="Control+S" onClick={save}>
          {t('editor.save')}
        </button>
        <button type="button" onClick={props.onClose}>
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
        onChange={({ target }) => props.onChange(target.value)}
        onSelect={({ currentTarget }) => setCursor(currentTarget.selectionStart)}
        onKeyDown={onKeyDown}
      />
      {hasFailed && <p role="alert">{t('editor.failed')}</p>}
      <p>{t('editor.position', { line: text.slice(0, cursor).split('\n').length })}</p>
    </div>
  );
}
