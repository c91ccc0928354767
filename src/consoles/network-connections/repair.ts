import type { World } from '#domain';
import { nicReachesDomainController } from '#domain/selectors';
import type { ConnectionRow } from './connection-list.ts';

/** The step at which Repair fails, or null if it succeeds. */
export type FailedRepairStep = 'renew' | 'register' | null;

/**
 * Returns the step at which a connection's Repair command fails, or null: `renew` if the connection uses
 * DHCP, or `register` if it registers in DNS but cannot reach the domain controller.
 */
export function findFailedRepairStep(world: World, { nic }: ConnectionRow): FailedRepairStep {
  if (nic.address === '') return 'renew';
  return nic.registerInDns && !nicReachesDomainController(world, nic) ? 'register' : null;
}
