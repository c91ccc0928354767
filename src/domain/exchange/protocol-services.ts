import type { ResourceTypeName } from '../cluster/world.ts';
import type { ComputerNode, ProtocolService, ServiceStartType } from '../windows/world.ts';

/** The services that Exchange Setup leaves disabled, so that an administrator must enable them (E-23). */
export const pop3AndImap4Services = ['POP3Svc', 'IMAP4Svc'] as const satisfies readonly ProtocolService[];

/** The startup types, in the order that the Services console lists them. */
export const serviceStartTypes = [
  'automatic',
  'manual',
  'disabled',
] as const satisfies readonly ServiceStartType[];

/** The Windows service that hosts each resource type. */
const serviceByResourceType: Readonly<Partial<Record<ResourceTypeName, ProtocolService>>> = {
  'Microsoft Exchange POP3 Server Instance': 'POP3Svc',
  'Microsoft Exchange IMAP4 Server Instance': 'IMAP4Svc',
};

/** Returns a service's startup type on a node. The default is `disabled` (E-23). */
export function startTypeOf(node: ComputerNode, service: ProtocolService): ServiceStartType {
  return node.startTypes?.[service] ?? 'disabled';
}

/** Returns the Windows service for a POP3 or IMAP4 resource type, or undefined for any other type. */
export function findProtocolService(resourceType: ResourceTypeName): ProtocolService | undefined {
  return serviceByResourceType[resourceType];
}

/** Whether a disabled service prevents resources of this type from coming online on the node (E-23). */
export function isResourceServiceDisabled(node: ComputerNode, resourceType: ResourceTypeName): boolean {
  const service = serviceByResourceType[resourceType];
  return service !== undefined && startTypeOf(node, service) === 'disabled';
}
