import type { World } from '#domain';
import { nicReachesDomainController } from '#domain/selectors';
import type { ConnectionRow } from './connection-list.ts';

/** The step at which Repair fails, or null if it succeeds. */
export type FailedRepairStep = 'renew' | 'register' | null;

/**
 * Repair renews the DHCP lease, flushes the network caches and registers the computer's names. Returns the
 * first step whose server does not respond, or null.
 */
export function findFailedRepairStep(world: World, { nic }: ConnectionRow): FailedRepairStep {
  if (nic.address === '') return 'renew';
  return nic.registerInDns && !nicReachesDomainController(world, nic) ? 'register' : null;
}
