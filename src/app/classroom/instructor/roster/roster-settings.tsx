import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Choice } from '../form-controls.tsx';
import type { RosterChoices, RosterSettings } from './interpret-roster.ts';
import { cleanCell } from './name-text.ts';
import { getTableWidth, MAX_HEADER_ROW } from './propose-layout.ts';
import { encodings } from './roster-encoding.ts';
import type { RosterRow } from './roster-rows.ts';
import type { RosterSource } from './roster-source.ts';
import { separators } from './split-rows.ts';

const MAX_NAME_COLUMNS = 3;
const NO_COLUMN = -1;
const MAX_OPTION_LENGTH = 40;

/** Returns a column's letters, as in a spreadsheet. */
export const formatColumn = (column: number): string =>
  (column < 26 ? '' : formatColumn(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));

type Option<Value> = readonly [value: Value, label: string];

const withExample = (label: string | number, example: string) =>
  example === '' ? String(label) : `${label}: ${example.slice(0, MAX_OPTION_LENGTH)}`;

/** Shows how a roster is being read, and lets the instructor change it. */
export function SettingsFields(props: {
  readonly source: RosterSource;
  readonly settings: RosterSettings;
  readonly rows: readonly RosterRow[];
  readonly onChange: (change: RosterChoices) => void;
}) {
  const { t } = useTranslation('roster');
  const { source, settings, rows, onChange } = props;
  const { columns, headerRow } = settings;
  const labels = rows[Math.max(0, headerRow - 1)]?.cells ?? [];
  const columnOptions = Array.from(
    { length: getTableWidth(rows.map(({ cells }) => cells)) },
    (_, column): Option<number> => [column, withExample(formatColumn(column), cleanCell(labels[column]))],
  );
  const rowOptions = rows
    .slice(0, MAX_HEADER_ROW)
    .map(({ number, cells }): Option<number> => [number, withExample(number, cleanCell(cells.join(' ')))]);
  const slots = [...columns, NO_COLUMN].slice(
    0,
    Math.min(columnOptions.length, Math.max(MAX_NAME_COLUMNS, columns.length)),
  );
  const setColumn = (slot: number, column: number) =>
    onChange({ columns: slots.with(slot, column).filter((one) => one !== NO_COLUMN) });
  const hasCommas = rows.slice(headerRow).some(({ cells }) => columns.some((at) => cells[at]?.includes(',')));
  return (
    <>
      <div className="roster-settings">
        {source.kind === 'workbook' && (
          <Select
            label={t('setting.sheet')}
            value={settings.sheet}
            options={source.sheets.map(({ name }, index) => [index, name])}
            onChange={(sheet) => onChange({ sheet })}
          />
        )}
        {source.kind === 'bytes' && (
          <Select
            label={t('setting.encoding')}
            value={settings.encoding}
            options={encodings.map((encoding) => [encoding, t(`encoding.${encoding}`)])}
            onChange={(encoding) => onChange({ encoding })}
          />
        )}
        {source.kind !== 'workbook' && (
          <Select
            label={t('setting.separator')}
            value={settings.separator}
            options={separators.map((separator) => [separator, t(`separator.${separator}`)])}
            onChange={(separator) => onChange({ separator })}
          />
        )}
        <Select
          label={t('setting.headerRow')}
          value={headerRow}
          options={[[0, t('setting.none')], ...rowOptions]}
          onChange={(row) => onChange({ headerRow: row })}
        />
      </div>
      <div className="roster-settings">
        {slots.map((column, slot) => (
          <Select
            // biome-ignore lint/suspicious/noArrayIndexKey: a field is identified by its position
            key={slot}
            label={t('setting.column', { number: slot + 1 })}
            value={column}
            options={slot === 0 ? columnOptions : [[NO_COLUMN, t('setting.none')], ...columnOptions]}
            onChange={(chosen) => setColumn(slot, chosen)}
          />
        ))}
      </div>
      {hasCommas && (
        <Choice
          checked={settings.reordersNames}
          onChange={({ target }) => onChange({ reordersNames: target.checked })}
        >
          {t('setting.reorder')}
        </Choice>
      )}
    </>
  );
}

function Select<Value extends string | number>(props: {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly Option<Value>[];
  readonly onChange: (value: Value) => void;
}) {
  const id = useId();
  return (
    <div className="form-field">
      <label htmlFor={id}>{props.label}</label>
      <select
        id={id}
        value={props.value}
        onChange={({ target }) => props.onChange(props.options[target.selectedIndex]?.[0] ?? props.value)}
      >
        {props.options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </div>
  );
}
