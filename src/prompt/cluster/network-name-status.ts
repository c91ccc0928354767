import type { Resource, World } from '#domain';
import {
  acceptsDnsUpdates,
  failureStatus,
  findComputerObjectProblem,
  findDnsRecord,
  findRegistrationProblem,
  isKerberosBroken,
} from '#domain/selectors';
import { hasFailedRegistration } from '../network/names.ts';
import type { FieldProperty } from './properties.ts';

/** The logon failure that results when the object's password has been reset (O-11). */
const WRONG_PASSWORD = 1326;

function netbiosStatus(world: World, resource: Resource): number {
  const problem = findRegistrationProblem(world, resource);
  return problem === 'duplicateName' || problem === 'winsConflict' ? failureStatus(problem) : 0;
}

function dnsStatus(world: World, resource: Resource): number {
  const { networkName = '', requireDns = false } = resource.parameters;
  if (findDnsRecord(world, networkName)?.isForeign === true) return failureStatus('dnsRecordForeign'); // I-22
  const isRequired = requireDns && !acceptsDnsUpdates(world);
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
