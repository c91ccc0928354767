import { useTranslation } from 'react-i18next';
import { traineeDetailFields } from '#classroom';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { formatColumn } from './column-letters.ts';
import type { RosterChoices, RosterSettings } from './interpret-roster.ts';
import { cleanCell } from './name-text.ts';
import { getTableWidth, MAX_HEADER_ROW } from './propose-layout.ts';
import { type DetailColumns, NO_COLUMN } from './roster-details.ts';
import { encodings, isCodePageAssumed } from './roster-encoding.ts';
import type { RosterRow } from './roster-rows.ts';
import type { RosterSource } from './roster-source.ts';
import { separators } from './split-rows.ts';

const MAX_NAME_COLUMNS = 3;
const MAX_OPTION_LENGTH = 40;

const withExample = (label: string | number, example: string) =>
  example === '' ? String(label) : `${label}: ${example.slice(0, MAX_OPTION_LENGTH)}`;

/** Shows how a roster is being read, and lets the instructor change it. */
export function SettingsFields(props: {
  readonly source: RosterSource;
  readonly settings: RosterSettings;
  readonly detailColumns: DetailColumns;
  readonly rows: readonly RosterRow[];
  readonly onChange: (change: RosterChoices) => void;
}) {
  const { t } = useTranslation('roster');
  const { source, settings, detailColumns, rows, onChange } = props;
  const { columns, headerRow } = settings;
  const labels = rows[Math.max(0, headerRow - 1)]?.cells ?? [];
  const columnOptions = Array.from(
    { length: getTableWidth(rows.map(({ cells }) => cells)) },
    (_, column) => ({ id: column, label: withExample(formatColumn(column), cleanCell(labels[column])) }),
  );
  const rowOptions = rows
    .slice(0, MAX_HEADER_ROW)
    .map(({ number, cells }) => ({ id: number, label: withExample(number, cleanCell(cells.join(' '))) }));
  const slots = [...columns, NO_COLUMN].slice(
    0,
    Math.min(columnOptions.length, Math.max(MAX_NAME_COLUMNS, columns.length)),
  );
  const setColumn = (slot: number, column: number) =>
    onChange({ columns: slots.with(slot, column).filter((one) => one !== NO_COLUMN) });
  const hasCommas = rows.slice(headerRow).some(({ cells }) => columns.some((at) => cells[at]?.includes(',')));
  return (
    <>
      {source.kind === 'bytes' &&
        settings.encoding === 'detected' &&
        isCodePageAssumed(source.bytes, source.text) && <p className="app-notice">{t('assumedEncoding')}</p>}
      <div className="roster-settings">
        {source.kind === 'workbook' && (
          <SelectField
            label={t('setting.sheet')}
            value={settings.sheet}
            options={source.sheets.map(({ name, isHidden }, index) => ({
              id: index,
              label: isHidden ? t('hiddenSheet', { name }) : name,
            }))}
            onChange={(sheet) => onChange({ sheet })}
          />
        )}
        {source.kind === 'bytes' && (
          <SelectField
            label={t('setting.encoding')}
            value={settings.encoding}
            options={encodings.map((encoding) => ({ id: encoding, label: t(`encoding.${encoding}`) }))}
            onChange={(encoding) => onChange({ encoding })}
          />
        )}
        {source.kind !== 'workbook' && (
          <SelectField
            label={t('setting.separator')}
            value={settings.separator}
            options={separators.map((separator) => ({ id: separator, label: t(`separator.${separator}`) }))}
            onChange={(separator) => onChange({ separator })}
          />
        )}
        <SelectField
          label={t('setting.headerRow')}
          value={headerRow}
          options={[{ id: 0, label: t('setting.none') }, ...rowOptions]}
          onChange={(row) => onChange({ headerRow: row })}
        />
        {traineeDetailFields.map((field) => (
          <SelectField
            key={field}
            label={t(`setting.${field}`)}
            value={detailColumns[field]}
            options={[{ id: NO_COLUMN, label: t('setting.notKept') }, ...columnOptions]}
            onChange={(column) => onChange({ detailColumns: { ...detailColumns, [field]: column } })}
          />
        ))}
      </div>
      <div className="roster-settings">
        {slots.map((column, slot) => (
          <SelectField
            // biome-ignore lint/suspicious/noArrayIndexKey: a field is identified by its position
            key={slot}
            label={t('setting.column', { number: slot + 1 })}
            value={column}
            options={
              slot === 0 ? columnOptions : [{ id: NO_COLUMN, label: t('setting.none') }, ...columnOptions]
            }
            onChange={(chosen) => setColumn(slot, chosen)}
          />
        ))}
      </div>
      {hasCommas && (
        <CheckboxField
          checked={settings.reordersNames}
          onChange={(reordersNames) => onChange({ reordersNames })}
        >
          {t('setting.reorder')}
        </CheckboxField>
      )}
    </>
  );
}
