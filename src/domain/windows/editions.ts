import type { WindowsEdition } from './world.ts';

/** Whether the edition includes the Cluster service. Only Enterprise and Datacenter do (L-1 to L-4). */
export function supportsClustering(edition: WindowsEdition | 'none'): boolean {
  return edition === 'enterprise' || edition === 'datacenter';
}

/** All Windows editions, for use in schemas. */
export const windowsEditions = ['standard', 'web', 'enterprise', 'datacenter'] as const;
