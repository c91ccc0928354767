import type { ResourceTypeName } from '../cluster/world.ts';
import type { ComputerNode, ExchangeService, ServiceStartType } from '../windows/world.ts';

/** The startup types, in the order that the Services console lists them. */
export const serviceStartTypes = [
  'automatic',
  'manual',
  'disabled',
] as const satisfies readonly ServiceStartType[];

/** Each service's startup type after Exchange Setup on a cluster node (E-6, E-23). */
const defaultStartTypes: Readonly<Record<ExchangeService, ServiceStartType>> = {
  POP3Svc: 'disabled',
  IMAP4Svc: 'disabled',
  MSExchangeSA: 'manual',
  MSExchangeIS: 'manual',
  MSExchangeMTA: 'manual',
  MSExchangeES: 'manual',
  MSExchangeMGMT: 'automatic',
  RESvc: 'manual',
  MSSEARCH: 'manual',
  SMTPSVC: 'manual',
  W3SVC: 'manual',
};

/** The services whose startup type can be changed once Exchange is installed (K-36). */
export const exchangeServices = Object.keys(defaultStartTypes) as [ExchangeService, ...ExchangeService[]];

/** The Windows service that hosts each resource type. */
const serviceByResourceType: Readonly<Partial<Record<ResourceTypeName, ExchangeService>>> = {
  'Microsoft Exchange POP3 Server Instance': 'POP3Svc',
  'Microsoft Exchange IMAP4 Server Instance': 'IMAP4Svc',
  'Microsoft Exchange System Attendant': 'MSExchangeSA',
  'Microsoft Exchange Information Store': 'MSExchangeIS',
  'Microsoft Exchange Message Transfer Agent': 'MSExchangeMTA',
  'Microsoft Exchange Routing Service': 'RESvc',
  'Microsoft Search Service Instance': 'MSSEARCH',
  'Microsoft Exchange SMTP Server Instance': 'SMTPSVC',
  'Microsoft Exchange HTTP Server Instance': 'W3SVC',
};

/** Returns a service's startup type on a cluster node. */
export function startTypeOf(node: ComputerNode, service: ExchangeService): ServiceStartType {
  return node.startTypes?.[service] ?? defaultStartTypes[service];
}

/** Returns the Windows service for an Exchange resource type, or undefined for any other type. */
export const findResourceService = (resourceType: ResourceTypeName): ExchangeService | undefined =>
  serviceByResourceType[resourceType];

/** Whether a disabled service prevents resources of this type from coming online on the node (E-23, K-36). */
export function isResourceServiceDisabled(node: ComputerNode, resourceType: ResourceTypeName): boolean {
  const service = serviceByResourceType[resourceType];
  return service !== undefined && startTypeOf(node, service) === 'disabled';
}
