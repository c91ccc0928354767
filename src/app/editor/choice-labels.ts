import type { LevelFileInput } from '#levels';

type StepCondition = NonNullable<LevelFileInput['objectives'][number]['steps']>[number]['need'];
type Target = NonNullable<LevelFileInput['faults']>[number]['target'];

type ItemOf<T> = T extends readonly (infer Item)[] ? Item : T;

/** The union of the values of all enum fields and enum lists in `T`, except `kind` and `faultKind`. */
type EnumValues<T> = T extends unknown
  ? { [K in keyof T]-?: string extends ItemOf<T[K]> ? never : Extract<ItemOf<T[K]>, string> }[Exclude<
      keyof T,
      'kind' | 'faultKind'
    >]
  : never;

/** A value in a drop-down list for a condition or fault target. */
export type FieldChoiceValue = EnumValues<StepCondition | Target>;

/** The translation key for each drop-down choice. A choice without a key causes a compile error. */
export const choiceLabelKeys = {
  'IP Address': 'consoles-cluadmin:resourceType.ipAddress',
  'Network Name': 'consoles-cluadmin:resourceType.networkName',
  'Physical Disk': 'consoles-cluadmin:resourceType.physicalDisk',
  'Distributed Transaction Coordinator': 'consoles-cluadmin:resourceType.dtc',
  'Microsoft Exchange System Attendant': 'consoles-cluadmin:resourceType.systemAttendant',
  'Microsoft Exchange Information Store': 'consoles-cluadmin:resourceType.informationStore',
  power: 'editor:choice.power',
  network: 'editor:choice.network',
  storage: 'editor:choice.storage',
  looksAlive: 'editor:choice.looksAlive',
  isAlive: 'editor:choice.isAlive',
  heartbeat: 'editor:choice.heartbeat',
  rpc: 'editor:choice.rpc',
  names: 'editor:choice.names',
  ping: 'editor:choice.ping',
} as const satisfies Record<FieldChoiceValue, string>;
