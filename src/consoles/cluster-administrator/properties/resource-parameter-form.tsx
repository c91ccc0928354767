import type { ComponentType, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { BasicParameterKey, Parameter, ParameterKind, ResourceParameterFields, World } from '#domain';
import { diskLetterOrMountPath, rows } from '#domain/selectors';
import { CheckBox, IpAddressField, ListBox, NumberField, RadioGroup, Select, TextField } from '#ui';
import { getParameterValue, listClientNetworkNames } from '../model/new-resource.ts';
import { formatSharedDiskLabel } from '../views/disk-label.ts';
import { parameterLabel } from '../views/resource-texts.ts';

export interface ResourceParameterFormProps {
  readonly world: World;
  readonly parameters: readonly Parameter<BasicParameterKey>[];
  readonly values: ResourceParameterFields;
  readonly onChange: (part: ResourceParameterFields) => void;
}

type Value = ReturnType<typeof getParameterValue>;

interface ControlProps {
  readonly world: World;
  readonly parameter: Parameter;
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

const controlByKind: Readonly<Record<ParameterKind, ComponentType<ControlProps>>> = {
  text: TextControl,
  path: TextControl,
  folder: TextControl,
  sharedFolder: SharedFolderControl,
  netbiosName: TextControl,
  ipAddress: AddressControl,
  subnetMask: AddressControl,
  network: ChoiceControl,
  disk: DiskControl,
  choice: ChoiceControl,
  optionalText: TextControl,
  flag: FlagControl,
  seconds: DurationControl,
  milliseconds: DurationControl,
  limit: LimitControl,
};

/** The inputs for a resource's parameters, in both the property sheet and the wizards. */
export function ResourceParameterForm({
  world,
  parameters,
  values,
  onChange,
}: ResourceParameterFormProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return parameters.map((parameter) => {
    const Control = controlByKind[parameter.kind];
    return (
      <Control
        key={parameter.key}
        world={world}
        parameter={parameter}
        label={parameterLabel(t, parameter.key)}
        value={getParameterValue(parameter, values)}
        onChange={(value) => onChange({ [parameter.key]: value })}
      />
    );
  });
}

function TextControl({ parameter: { kind }, label, value, onChange }: ControlProps): ReactNode {
  const isMono = kind !== 'netbiosName' && kind !== 'optionalText';
  return <TextField label={label} value={String(value)} onChange={onChange} isMono={isMono} />;
}

function SharedFolderControl({ label, value, onChange }: ControlProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const hint = t('field.dataDirectoryHint');
  return (
    <TextField
      label={label}
      description={hint}
      value={String(value)}
      onChange={onChange}
      isMono
      shouldFocus
    />
  );
}

function AddressControl({ label, value, onChange }: ControlProps): ReactNode {
  return <IpAddressField label={label} value={String(value)} onChange={onChange} />;
}

/** Nothing is selected if the resource's network has been deleted (I-3). */
function ChoiceControl({ world, parameter, label, value, onChange }: ControlProps): ReactNode {
  const names = parameter.kind === 'choice' ? parameter.listOptions(world) : listClientNetworkNames(world);
  return (
    <Select
      label={label}
      value={value === '' ? null : String(value)}
      onChange={onChange}
      options={names.map((name) => ({ id: name, label: name }))}
    />
  );
}

function DiskControl({ world, label, value, onChange }: ControlProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const disks = rows(world, 'disk').flatMap((disk) =>
    disk.volume === null || disk.dynamic === true || disk.gpt === true ? [] : [{ disk, volume: disk.volume }],
  );
  return (
    <ListBox
      label={label}
      options={disks.map(({ disk, volume }) => ({
        id: diskLetterOrMountPath(world, disk.id),
        label: formatSharedDiskLabel(t, world, disk, volume),
      }))}
      selectedIds={value === '' ? [] : [String(value)]}
      onSelect={([disk]) => disk !== undefined && onChange(disk)}
      emptyText={t('field.noDisks')}
    />
  );
}

function FlagControl({ label, value, onChange }: ControlProps): ReactNode {
  return (
    <CheckBox isChecked={value === true} onChange={onChange}>
      {label}
    </CheckBox>
  );
}

const durationRanges = { seconds: { min: 0, max: 9999 }, milliseconds: { min: 1, max: 9_999_000 } };

function DurationControl({ parameter, label, value, onChange }: ControlProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const unit = parameter.kind === 'seconds' ? 'seconds' : 'milliseconds';
  return (
    <NumberField
      label={label}
      value={Number(value)}
      onChange={onChange}
      {...durationRanges[unit]}
      unit={t(`unit.${unit}`)}
    />
  );
}

/** A user limit: either the maximum allowed or a specific number. */
function LimitControl({ label, value, onChange }: ControlProps): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  return (
    <div className="wizard-row">
      <RadioGroup
        label={label}
        value={value === null ? 'all' : 'some'}
        onChange={(id) => onChange(id === 'all' ? null : 1)}
        options={[
          { id: 'all', label: t('properties.usersAll') },
          { id: 'some', label: t('properties.usersSome') },
        ]}
      />
      {value === null ? null : (
        <NumberField
          label={t('properties.users')}
          value={Number(value)}
          onChange={onChange}
          min={1}
          max={99_999}
        />
      )}
    </div>
  );
}
