import type { Resource } from '../world.ts';

export const SYSTEM_ATTENDANT_TYPE = 'Microsoft Exchange System Attendant';

export const MTA_TYPE = 'Microsoft Exchange Message Transfer Agent';

/**
 * Whether this is a System Attendant, on which the other Exchange resources in an EVS depend (E-11, E-22).
 */
export function isSystemAttendant({ resourceType }: Resource): boolean {
  return resourceType === SYSTEM_ATTENDANT_TYPE;
}

export const INFORMATION_STORE_TYPE = 'Microsoft Exchange Information Store';

export function isInformationStore({ resourceType }: Resource): boolean {
  return resourceType === INFORMATION_STORE_TYPE;
}
