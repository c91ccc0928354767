import type { ResourceId } from '../core/ids.ts';

/** The supported registry value types. All data is stored as text. */
export type RegistryValueType = 'REG_SZ' | 'REG_EXPAND_SZ' | 'REG_MULTI_SZ' | 'REG_DWORD';

/** A registry value. Keys are implicit: a key exists if it or one of its subkeys has a value. */
export interface RegistryValue {
  /** The path relative to HKEY_LOCAL_MACHINE, such as `Software\Vendor\App`. */
  readonly key: string;
  /** The value name. Empty for the key's default value. */
  readonly name: string;
  readonly valueType: RegistryValueType;
  readonly data: string;
}

/** The last saved copy of a registry key and its subkeys: a `.cpt` file on the quorum. */
export interface CheckpointCopy {
  readonly resource: ResourceId;
  readonly key: string;
  readonly values: readonly RegistryValue[];
  /** Whether the file is corrupt or missing. The next save recreates it. */
  readonly lost: boolean;
}
