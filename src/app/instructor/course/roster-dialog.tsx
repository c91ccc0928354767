import { type FormEvent, useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Gradebook, MAX_DISPLAY_NAME_LENGTH, MAX_ROSTER_SIZE, toNameKey } from '#classroom';
import { decodeText } from '#files';
import { ApiErrorNotice } from '../../api/api-error-notice.tsx';
import type { ApiError } from '../../api/api-request.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';
import type { SendChange } from '../instructor-api.ts';
import { MAX_ROSTER_LENGTH, parseRoster, type RosterError } from './parse-roster.ts';

/** Adds pasted or imported names to a course, after a preview. */
export function RosterDialog(props: {
  readonly gradebook: Gradebook;
  readonly send: SendChange;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['class', 'app']);
  const id = useId();
  const [text, setText] = useState('');
  const [fileError, setFileError] = useState<RosterError | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const parsed = useMemo(() => parseRoster(text), [text]);
  const known = new Set(props.gradebook.rows.map(({ name }) => toNameKey(name)));
  const all = parsed.ok && fileError === null ? parsed.value : [];
  const names = all.filter((name) => !known.has(toNameKey(name)));
  const error = fileError ?? (parsed.ok || text === '' ? null : parsed.error);
  const read = async (file: File | undefined) => {
    if (file === undefined) return;
    if (file.size > MAX_ROSTER_LENGTH) return setFileError({ code: 'tooLarge' });
    const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
    setFileError(decoded.ok ? null : { code: 'encoding' });
    if (decoded.ok) setText(decoded.value);
  };
  const submit = async (event: FormEvent) => {
    event.preventDefault();
    const response = await props.send('POST', `courses/${props.gradebook.course.id}/roster`, { names });
    if (response.ok) props.onClose();
    else setProblem(response.error);
  };
  return (
    <ModalDialog title={t('roster.title')} onClose={props.onClose} size="wide">
      <form className="class-form roster-form" onSubmit={(event) => void submit(event)}>
        <label htmlFor={`${id}-text`}>{t('roster.paste')}</label>
        <textarea
          id={`${id}-text`}
          rows={6}
          value={text}
          onChange={({ target }) => {
            setText(target.value);
            setFileError(null);
          }}
        />
        <label htmlFor={`${id}-file`}>{t('roster.file')}</label>
        <input
          id={`${id}-file`}
          type="file"
          accept=".csv,.tsv,.txt"
          onChange={({ target }) => void read(target.files?.[0])}
        />
        <Preview names={names} skipped={all.length - names.length} error={error} />
        <ApiErrorNotice problem={problem} />
        <div className="app-row app-dialog-actions">
          <button type="button" className="app-button" onClick={props.onClose}>
            {t('app:shell.cancel')}
          </button>
          <button type="submit" className="app-button" data-kind="primary" disabled={names.length === 0}>
            {t('roster.add', { count: names.length })}
          </button>
        </div>
      </form>
    </ModalDialog>
  );
}

function Preview(props: {
  readonly names: readonly string[];
  /** The number of names that are already in the course. */
  readonly skipped: number;
  readonly error: RosterError | null;
}) {
  const { t } = useTranslation('class');
  const { names, skipped, error } = props;
  const limits = {
    maxNames: MAX_ROSTER_SIZE,
    maxLength: MAX_DISPLAY_NAME_LENGTH,
    maxKb: MAX_ROSTER_LENGTH / 1000,
  };
  if (error !== null)
    return (
      <p className="app-notice" data-kind="error" role="alert">
        {t(`roster.error.${error.code}`, { row: error.row ?? 0, name: error.name ?? '', ...limits })}
      </p>
    );
  return (
    <>
      {skipped > 0 && <p className="class-quiet">{t('roster.skipped', { count: skipped })}</p>}
      {names.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable
        <ol className="roster-preview" tabIndex={0} aria-label={t('roster.preview')}>
          {names.map((name) => (
            <li key={name}>{name}</li>
          ))}
        </ol>
      )}
    </>
  );
}
