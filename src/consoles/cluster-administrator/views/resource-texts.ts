import { resourceTypeTextKeys } from '#content';
import type { BasicParameterKey, ResourceParameterFields, ResourceTypeName } from '#domain';
import { listBasicParameters, type SYSTEM_ATTENDANT_TYPE } from '#domain/selectors';
import type { NewResourceFields, NewResourcePageId } from '../model/new-resource.ts';
import type { ClusterAdminTranslator } from './texts.ts';

/** Returns the label of a parameter's control. */
export function parameterLabel(t: ClusterAdminTranslator, key: BasicParameterKey): string {
  if (key === 'networkName') return t('field.name');
  return key === 'jobCompletionTimeoutS' ? t('field.jobCompletionTimeout') : t(`field.${key}`);
}

/** Returns the label and value of each of a type's parameters, for a read-only list. */
export const describeParameters = (
  t: ClusterAdminTranslator,
  type: ResourceTypeName,
  values: ResourceParameterFields,
): readonly (readonly [label: string, value: string])[] =>
  listBasicParameters(type).map(({ key }) => [parameterLabel(t, key), String(values[key] ?? '')]);

/** The types that have a `parameters` page. The compiler requires its title and subtitle for each of them. */
type TypeWithParametersPage = {
  [Type in ResourceTypeName]: [BasicParameterKey<Type>] extends [never] ? never : Type;
}[Exclude<ResourceTypeName, typeof SYSTEM_ATTENDANT_TYPE>];

const parametersPageKeys = {
  ...resourceTypeTextKeys,
  'IP Address': 'tcpip',
  'Physical Disk': 'disk',
} as const;

/** Returns the heading of a page of the New Resource wizard. */
export function resourcePageHeading(
  t: ClusterAdminTranslator,
  page: NewResourcePageId,
  { resource, resourceType }: NewResourceFields,
): { readonly title: string; readonly subtitle: string } {
  const key = page === 'parameters' ? parametersPageKeys[resourceType as TypeWithParametersPage] : page;
  return {
    title: t(`newResource.page.${key}.title`),
    subtitle: t(`newResource.page.${key}.subtitle`, { name: resource }),
  };
}
