import {
  failureStatus,
  findComputerObjectProblem,
  isKerberosBroken,
  type Resource,
  sameName,
  type World,
} from '#domain';
import { hasFailedRegistration } from '../network/names.ts';
import type { FieldProperty } from './properties.ts';

/** The logon failure that results when the object's password has been reset (O-11). */
const WRONG_PASSWORD = 1326;

function netbiosStatus({ surroundings }: World, { parameters }: Resource): number {
  const isTaken = surroundings.foreignNames.some((name) => sameName(name, parameters.networkName ?? ''));
  return isTaken ? failureStatus('duplicateName') : 0;
}

function dnsStatus(world: World, resource: Resource): number {
  const isRequired = world.surroundings.dnsDown && resource.parameters.requireDns === true;
  return isRequired || hasFailedRegistration(world, resource) ? failureStatus('dnsFailed') : 0;
}

function kerberosStatus(world: World, resource: Resource): number {
  const problem = findComputerObjectProblem(world, resource);
  if (problem !== null) return failureStatus(problem);
  return isKerberosBroken(world, resource) ? WRONG_PASSWORD : 0;
}

/** A Network Name's read-only status codes. They can indicate an error while the resource is online (O-3). */
export const networkNameStatusProperties: readonly FieldProperty<Resource, never>[] = [
  { name: 'StatusNetBIOS', format: 'dword', read: netbiosStatus },
  { name: 'StatusDNS', format: 'dword', read: dnsStatus },
  { name: 'StatusKerberos', format: 'dword', read: kerberosStatus },
];
