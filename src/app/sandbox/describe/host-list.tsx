import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { descriptionLimits } from '#levels';
import { ActionButton } from '../../shell/controls/button.tsx';
import { CheckboxField, FieldGroup } from '../../shell/controls/choice.tsx';
import { FieldErrors, InputField, SelectField } from '../../shell/controls/field.tsx';
import {
  type Draft,
  getGeneration,
  type ListName,
  type Row,
  type RowField,
  withAddedRow,
  withoutRow,
  withRow,
} from './draft.ts';
import { verbatim } from './fields.tsx';
import { useDescriptionForm } from './form-context.ts';

/** Edits the nodes, services, domain controllers or front-end servers. */
export function HostList({
  list,
  fields,
}: {
  readonly list: ListName;
  readonly fields: readonly RowField[];
}) {
  const { t } = useTranslation('describe');
  const { draft, defaults, change, listErrors } = useDescriptionForm();
  const container = useRef<HTMLDivElement>(null);
  const rows = draft[list];
  const kind = list === 'services' && getGeneration(draft) === 'current' ? 'roles' : list;
  const minimum = list === 'nodes' || list === 'controllers' ? 1 : 0;
  const changeAndFocus = (next: Draft, selector: string) => {
    flushSync(() => change(next));
    container.current?.querySelector<HTMLElement>(selector)?.focus();
  };
  return (
    <div className="describe-list" ref={container}>
      <h3>{t(`list.${kind}.title`)}</h3>
      {rows.map((row, index) => (
        <FieldGroup
          key={row.key}
          className="describe-row"
          label={t(`list.${kind}.row`, { number: index + 1 })}
        >
          <div className="describe-fields">
            {fields.map((field) => (
              <InputField
                {...verbatim}
                key={field}
                label={t(`row.${field}`)}
                value={row[field] ?? ''}
                placeholder={field === 'name' ? '' : String(Object(defaults[list][index])[field] ?? '')}
                errors={listErrors(`${list}[${index}].${field}`)}
                onChange={(value) =>
                  change(withRow(draft, list, { ...row, [field]: value }), `${list}[${index}].${field}`)
                }
              />
            ))}
          </div>
          {list === 'services' && <Owners row={row} index={index} />}
          {rows.length > minimum && (
            <ActionButton
              kind="quiet"
              size="small"
              onPress={() => changeAndFocus(withoutRow(draft, list, row.key), '.describe-add')}
            >
              {t('remove', { name: row.name })}
            </ActionButton>
          )}
        </FieldGroup>
      ))}
      <FieldErrors messages={listErrors(list)} />
      {rows.length < descriptionLimits[list] && (
        <ActionButton
          className="describe-add"
          size="small"
          onPress={() => changeAndFocus(withAddedRow(draft, list), '.describe-row:last-of-type input')}
        >
          {t(`list.${kind}.add`)}
        </ActionButton>
      )}
    </div>
  );
}

const AUTOMATIC = 'automatic';

function Owners({ row, index }: { readonly row: Row; readonly index: number }) {
  const { t } = useTranslation('describe');
  const { draft, defaults, change, listErrors } = useDescriptionForm();
  const [host, ...others] = row.owners ?? [];
  const setOwners = (owners: readonly number[]) => change(withRow(draft, 'services', { ...row, owners }));
  const nameOf = (key: number) => draft.nodes.find((node) => node.key === key)?.name;
  const selectHost = (id: string) => {
    const known = host === undefined ? draft.nodes.map(({ key }) => key) : [host, ...others];
    setOwners(id === AUTOMATIC ? [] : [...new Set([Number(id), ...known])]);
  };
  const chosen = host === undefined ? defaults.services[index]?.preferredOwners[0] : undefined;
  return (
    <>
      <SelectField
        label={t('owners.host')}
        options={[
          {
            id: AUTOMATIC,
            label: chosen === undefined ? t('owners.automatic') : t('owners.chosen', { name: chosen }),
          },
          ...draft.nodes.map(({ key, name = '' }) => ({ id: String(key), label: name })),
        ]}
        value={String(host ?? AUTOMATIC)}
        errors={listErrors(`services[${index}].owners`)}
        onChange={selectHost}
      />
      {host !== undefined && draft.nodes.length > 1 && (
        <FieldGroup label={t('owners.others')} isInline>
          {draft.nodes
            .filter(({ key }) => key !== host)
            .map(({ key, name }) => (
              <CheckboxField
                key={key}
                checked={others.includes(key)}
                onChange={() =>
                  setOwners([
                    host,
                    ...(others.includes(key) ? others.filter((one) => one !== key) : [...others, key]),
                  ])
                }
              >
                {name}
              </CheckboxField>
            ))}
        </FieldGroup>
      )}
      {others.length > 1 && (
        <p className="app-hint">{t('owners.order', { names: others.map(nameOf).join(', ') })}</p>
      )}
    </>
  );
}
