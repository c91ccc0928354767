import { type FaultKind, faultSpecs } from '#domain';
import {
  type FormFieldsByKind,
  getFaultTargetFormFields,
  getFaultTargetKinds,
  type LevelFileInput,
} from '#levels';
import { type ConditionOrFaultTarget, createConditionOrFaultTarget } from './condition-or-target-field.tsx';
import type { FieldDefaults } from './field-defaults.ts';
import { listOfferedKinds } from './offered-kinds.ts';

const forms = getFaultTargetFormFields();

/** Returns the targets that a fault kind supports, with the fields that it uses or that `current` already has. */
export function getTargetForms(kind: FaultKind, current: object = {}): FormFieldsByKind {
  const { optionalFields = [], scope } = faultSpecs[kind];
  const used: readonly string[] = [
    ...optionalFields,
    ...(scope === undefined ? [] : ['storageGroup', 'store']),
  ];
  return Object.fromEntries(
    getFaultTargetKinds(kind).map((targetKind) => [
      targetKind,
      (forms[targetKind] ?? []).filter(
        ({ name, optional }) => !optional || name in current || used.includes(name),
      ),
    ]),
  );
}

/** Returns the target for a fault whose kind changes. The current target is kept as far as it still applies. */
export function adaptTarget(
  kind: FaultKind,
  current: ConditionOrFaultTarget,
  level: Pick<LevelFileInput, 'directory' | 'computers' | 'disks' | 'generation'>,
  defaults: FieldDefaults,
): ConditionOrFaultTarget {
  const { directory, computers, disks } = level;
  if (faultSpecs[kind].resourceType === 'Network Name')
    return { kind: 'resource', resource: defaults['resource'] ?? '' };
  if (faultSpecs[kind].targets === 'domainControllers')
    return { kind: 'device', device: directory.controller };
  if (kind === 'predictive' && !String(current['part']).includes('/bay'))
    return { kind: 'part', part: `${disks?.find(({ raid }) => raid !== undefined)?.array ?? 'ARRAY1'}/bay1` };
  const kinds = listOfferedKinds(level, getTargetForms(kind), current.kind);
  const target = kinds.includes(current.kind)
    ? current
    : createConditionOrFaultTarget(forms, kinds[0] ?? 'cluster', defaults);
  const used = (getTargetForms(kind)[target.kind] ?? []).filter(({ name }) => name in target);
  return {
    kind: target.kind,
    ...(faultSpecs[kind].needs?.includes('between') && {
      between: computers.slice(0, 2).map(({ name }) => [name]),
    }),
    ...Object.fromEntries(used.map(({ name }) => [name, target[name]])),
  };
}
