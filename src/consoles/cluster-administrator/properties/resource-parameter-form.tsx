import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ResourceParameterFields } from '#domain';
import { CheckBox, NumberField, RadioGroup, TextField } from '#ui';
import type { ParameterPageId } from '../model/parameter-pages.ts';

export interface ResourceParameterFormProps {
  readonly page: ParameterPageId;
  readonly parameters: ResourceParameterFields;
  readonly onChange: (part: ResourceParameterFields) => void;
}

type TextKey =
  | 'shareName'
  | 'sharePath'
  | 'remark'
  | 'spoolDirectory'
  | 'commandLine'
  | 'currentDirectory'
  | 'serviceName'
  | 'startupParameters'
  | 'scriptFilePath';

const textFieldsByPage: Readonly<Record<ParameterPageId, readonly TextKey[]>> = {
  fileShare: ['shareName', 'sharePath', 'remark'],
  printSpooler: ['spoolDirectory'],
  genericApplication: ['commandLine', 'currentDirectory'],
  genericService: ['serviceName', 'startupParameters'],
  genericScript: ['scriptFilePath'],
};

type FlagKey = 'interactWithDesktop' | 'useNetworkName';

const checkBoxesByPage: { readonly [P in ParameterPageId]?: readonly FlagKey[] } = {
  genericApplication: ['interactWithDesktop', 'useNetworkName'],
  genericService: ['useNetworkName'],
};

/** The parameter inputs for File Share, Print Spooler and generic resources, in both sheet and wizard. */
export function ResourceParameterForm({ page, parameters, onChange }: ResourceParameterFormProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <>
      {textFieldsByPage[page].map((key) => (
        <TextField
          key={key}
          label={t(`field.${key}`)}
          value={parameters[key] ?? ''}
          onChange={(value) => onChange({ [key]: value })}
          isMono={key !== 'remark'}
        />
      ))}
      {(checkBoxesByPage[page] ?? []).map((key) => (
        <CheckBox
          key={key}
          isChecked={parameters[key] ?? false}
          onChange={(isChecked) => onChange({ [key]: isChecked })}
        >
          {t(`field.${key}`)}
        </CheckBox>
      ))}
      {page === 'fileShare' ? <UserLimit parameters={parameters} onChange={onChange} /> : null}
      {page === 'printSpooler' ? (
        <NumberField
          label={t('field.jobCompletionTimeout')}
          value={parameters.jobCompletionTimeoutS ?? 160}
          onChange={(jobCompletionTimeoutS) => onChange({ jobCompletionTimeoutS })}
          min={0}
          max={9999}
          unit={t('unit.seconds')}
        />
      ) : null}
    </>
  );
}

/** A file share's user limit: either the maximum allowed or a specific number. */
function UserLimit({ parameters, onChange }: Omit<ResourceParameterFormProps, 'page'>): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { maxUsers = null } = parameters;
  return (
    <div className="wizard-row">
      <RadioGroup
        label={t('field.maxUsers')}
        value={maxUsers === null ? 'all' : 'some'}
        onChange={(id) => onChange({ maxUsers: id === 'all' ? null : 1 })}
        options={[
          { id: 'all', label: t('properties.usersAll') },
          { id: 'some', label: t('properties.usersSome') },
        ]}
      />
      {maxUsers === null ? null : (
        <NumberField
          label={t('properties.users')}
          value={maxUsers}
          onChange={(users) => onChange({ maxUsers: users })}
          min={1}
          max={99_999}
        />
      )}
    </div>
  );
}
