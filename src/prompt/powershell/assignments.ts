import type { Command } from '#domain';
import { createError, createFatalError } from './messages.ts';
import { toText } from './values/convert.ts';
import type { Value } from './values/values.ts';

const MAX_DWORD = 0xffffffff;

interface Setter {
  readonly max?: number;
  readonly toCommand: (value: number, objectName: string) => Command;
}

const setters: Readonly<Record<string, Setter>> = {
  SameSubnetThreshold: {
    toCommand: (sameSubnetThreshold) => ({ type: 'setMembershipSettings', sameSubnetThreshold }),
  },
  QuarantineThreshold: {
    toCommand: (quarantineThreshold) => ({ type: 'setMembershipSettings', quarantineThreshold }),
  },
  QuarantineDuration: {
    toCommand: (quarantineDurationSeconds) => ({ type: 'setMembershipSettings', quarantineDurationSeconds }),
  },
  NodeWeight: {
    max: 1,
    toCommand: (weight, node) => ({ type: 'setNodeWeight', node, weight: weight === 0 ? 0 : 1 }),
  },
  FailoverThreshold: {
    toCommand: (failoverThreshold, group) => ({ type: 'setGroupProperties', group, failoverThreshold }),
  },
  FailoverPeriod: {
    toCommand: (failoverPeriodHours, group) => ({ type: 'setGroupProperties', group, failoverPeriodHours }),
  },
};

export const isAssignable = (property: string): boolean => Object.hasOwn(setters, property);

/** Returns the command that assigns a property of a cluster object. */
export function toAssignment(objectName: string, property: string, value: Value): Command {
  const setter = isAssignable(property) ? setters[property] : undefined;
  if (setter === undefined) throw createFatalError('readOnly');
  const { max = MAX_DWORD, toCommand } = setter;
  const text = toText(value);
  if (!/^(\d+|0x[\da-f]+)$/i.test(text) || Number(text) > max)
    throw createError('invalidNumber', { text, max: String(max) }, 87);
  return toCommand(Number(text), objectName);
}
