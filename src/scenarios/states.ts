import { z } from 'zod';
import { partStates, powerSourceStates, raidStates, sameName } from '#domain/selectors';
import type { ExpectationCheckResult, PropertyValues } from './definitions.ts';
import { nameSchema, namesSchema } from './fields.ts';

/** The valid states for each selector, used to reject expectations that name another object's state. */
export const statesBySelector = {
  node: ['Up', 'Down', 'Paused', 'Joining', 'Unknown', 'Evicted'],
  group: ['Online', 'Offline', 'Failed', 'Partially Online', 'Pending'],
  resource: ['Online', 'Offline', 'Failed', 'Online Pending', 'Offline Pending'],
  network: ['Up', 'Down', 'Partitioned', 'Unavailable'],
  interface: ['Up', 'Failed', 'Unreachable', 'Unavailable'],
  // B-28a: These are the host states that NLB Manager shows.
  nlbHost: [
    'Converged',
    'Converging',
    'Draining',
    'Stopped',
    'Suspended',
    'Misconfigured',
    'Unreachable',
    'Pending',
  ],
  raid: raidStates,
  part: [...partStates, ...powerSourceStates],
  backup: ['Running', 'Completed', 'Errors'],
} as const;

const anyState = z.enum([...new Set(Object.values(statesBySelector).flat())]);

export const stateFields = { state: anyState, stateNot: anyState };
export const ownerFields = { owner: nameSchema, ownerNot: nameSchema, ownerIn: namesSchema };

export function compareState(
  what: string,
  actual: string,
  { state, stateNot }: PropertyValues<typeof stateFields>,
): ExpectationCheckResult {
  return (state ?? actual) !== actual || stateNot === actual ? `${what} is ${actual}` : null;
}

export function compareOwner(
  what: string,
  actual: string,
  { owner, ownerNot, ownerIn }: PropertyValues<typeof ownerFields>,
): ExpectationCheckResult {
  const isOwner = (name: string): boolean => sameName(name, actual);
  const wrong =
    (owner !== undefined && !isOwner(owner)) ||
    (ownerNot !== undefined && isOwner(ownerNot)) ||
    (ownerIn !== undefined && !ownerIn.some(isOwner));
  return wrong ? `${what} is owned by ${actual}` : null;
}

/** Whether two lists contain the same names, in any order. */
export const haveSameNames = (actual: readonly string[], expected: readonly string[]): boolean =>
  actual.length === expected.length && actual.every((name) => expected.includes(name));
