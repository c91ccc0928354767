import { useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import { type Gradebook, MAX_ROSTER_SIZE } from '#classroom';
import { ok, type Result } from '#kernel';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { InputField, TextAreaField } from '../../../shell/controls/field.tsx';
import { ApiFormDialog } from '../controls/form-controls.tsx';
import type { SendChange } from '../data/instructor-api.ts';
import { changeChoices, interpretRoster, type RosterChoices } from './interpret-roster.ts';
import { separateNamesakes } from './namesakes.ts';
import { readRosterFile } from './read-roster-file.ts';
import { listNewDetails, proposeDetailColumns, readDetails } from './roster-details.ts';
import { QuestionField } from './roster-question.tsx';
import { isDoubtful, listNames, type RosterRow, type RowEdits, selectRows } from './roster-rows.ts';
import { SettingsFields } from './roster-settings.tsx';
import { type RosterError, type RosterSource, rosterLimits } from './roster-source.ts';
import { RosterTable } from './roster-table.tsx';
import './roster.css';

/** Null until the instructor pastes text or selects a file. */
type Input = Result<RosterSource, RosterError> | null;

const NO_EDITS: RowEdits = new Map();

/** Reads the names and their details, which do not depend on the instructor's edits to single rows. */
function readInput(input: Input, choices: RosterChoices) {
  const reading = input?.ok ? interpretRoster(input.value, choices) : null;
  const rows = reading?.rows.ok ? reading.rows.value : [];
  const detailColumns = choices.detailColumns ?? proposeDetailColumns(rows, reading?.settings.headerRow ?? 0);
  return { reading, detailColumns, detailedRows: readDetails(rows, detailColumns) };
}

/** Adds pasted or imported names to a course, after the instructor has checked how they are read. */
export function RosterDialog(props: {
  readonly gradebook: Gradebook;
  readonly send: SendChange;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('roster');
  const { course, rows: trainees } = props.gradebook;
  const [input, setInput] = useState<Input>(null);
  const [choices, setChoices] = useState<RosterChoices>({});
  const [edits, setEdits] = useState(NO_EDITS);
  const [lockAdmission, setLockAdmission] = useState(true);
  const { reading, detailColumns, detailedRows } = useMemo(() => readInput(input, choices), [input, choices]);
  const knownNames = trainees.map(({ name }) => name);
  const rows = selectRows(separateNamesakes(detailedRows, trainees), knownNames, edits);
  const names = listNames(rows);
  const details = listNewDetails(rows, trainees);
  const changes = Math.max(names.length, details.length);
  const error = input?.ok === false ? input.error : reading?.rows.ok === false ? reading.rows.error : null;
  const isWaitingForAnswer = reading?.questions.some(({ isAnswered }) => !isAnswered) === true;
  const load = (next: Input) => {
    setInput(next);
    setChoices({});
    setEdits(NO_EDITS);
  };
  const choose = (change: RosterChoices) => {
    setChoices(changeChoices(choices, change));
    setEdits(NO_EDITS);
  };
  return (
    <ApiFormDialog
      title={t('title')}
      submitLabel={names.length === 0 && changes > 0 ? t('addDetails') : t('add', { count: names.length })}
      size="wide"
      isSubmitDisabled={changes === 0 || changes > MAX_ROSTER_SIZE || isWaitingForAnswer}
      onSubmit={() =>
        props.send(courseRoutes.updateRoster({ id: course.id, body: { names, details, lockAdmission } }))
      }
      onClose={props.onClose}
      footer={
        <div className="roster-footer">
          <p role="status" className="roster-summary">
            {reading?.rows.ok &&
              (isWaitingForAnswer ? t('summary.question') : <Summary rows={rows} changes={changes} />)}
          </p>
          {!course.isLocked && (
            <CheckboxField checked={lockAdmission} onChange={setLockAdmission}>
              {t('admission.lock')}
            </CheckboxField>
          )}
          <p className="class-quiet">
            {t(course.isLocked || lockAdmission ? 'admission.locked' : 'admission.open')}
          </p>
        </div>
      }
    >
      <div className="roster-input">
        <SourceFields onChange={load} />
        {error !== null && (
          <p className="app-notice roster-error" data-kind="error" role="alert">
            {t(`error.${error.code}`, { row: 0, file: '', ...error, ...rosterLimits })}
          </p>
        )}
        {input?.ok && reading !== null && (
          <>
            {reading.questions.map((question) => (
              <QuestionField
                key={question.setting}
                question={question}
                source={input.value}
                onAnswer={choose}
              />
            ))}
            <SettingsFields
              source={input.value}
              settings={reading.settings}
              detailColumns={detailColumns}
              rows={rows}
              onChange={choose}
            />
          </>
        )}
      </div>
      {reading?.rows.ok && (
        <RosterTable
          rows={rows}
          columns={reading.settings.columns}
          edits={edits}
          onEdit={(row, name) => setEdits(new Map(edits).set(row, name))}
        />
      )}
    </ApiFormDialog>
  );
}

/** The two ways to provide a roster. Using one clears the other. */
function SourceFields({ onChange }: { readonly onChange: (input: Input) => void }) {
  const { t } = useTranslation('roster');
  const [text, setText] = useState('');
  const fileField = useRef<HTMLInputElement>(null);
  const paste = (value: string) => {
    setText(value);
    if (fileField.current !== null) fileField.current.value = '';
    onChange(value.trim() === '' ? null : ok({ kind: 'text', text: value }));
  };
  const open = async (file: File | undefined) => {
    if (file === undefined) return;
    setText('');
    onChange(null);
    const source = await readRosterFile(file);
    if (fileField.current?.files?.[0] === file) onChange(source);
  };
  return (
    <div className="roster-sources">
      <TextAreaField label={t('paste')} rows={3} value={text} onChange={paste} />
      <InputField
        label={t('file')}
        type="file"
        ref={fileField}
        onChange={() => void open(fileField.current?.files?.[0])}
      />
    </div>
  );
}

function Summary({ rows, changes }: { readonly rows: readonly RosterRow[]; readonly changes: number }) {
  const { t } = useTranslation('roster');
  const added = listNames(rows).length;
  const doubtful = rows.filter(isDoubtful).length;
  if (changes > MAX_ROSTER_SIZE) return t('summary.tooMany', { limit: MAX_ROSTER_SIZE });
  if (added === 0) return t(changes > 0 ? 'summary.onlyDetails' : 'summary.none');
  return [
    t('summary.added', { count: added }),
    t('summary.skipped', { count: rows.length - added }),
    ...(doubtful > 0 ? [t('summary.doubtful', { count: doubtful })] : []),
    ...(rows.some(({ isNumbered, skipped }) => isNumbered && skipped === null)
      ? [t('summary.namesakes')]
      : []),
  ].join(' ');
}
