import { type CheckResult, rejectIf } from '../core/checks.ts';
import type { EvsId } from '../core/ids.ts';
import { sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { meetsSslRequirement } from './certificates.ts';
import { protocolSettings } from './exchange-servers.ts';
import type { ExchangeVirtualServer, ProtocolSettings } from './world.ts';

/** Lists the names to which an EVS's Web site currently answers (I-45, I-46). */
export function listActiveHostHeaders(evs: ExchangeVirtualServer): readonly string[] {
  const { hostHeaders = [], iisHostHeaders = hostHeaders } = protocolSettings(evs, 'http');
  return [evs.name, ...iisHostHeaders];
}

/** Whether the Web site answers to the name that browsers use. Front-end servers pass that name on (I-48). */
export function answersToOwaName({ surroundings: { owaName } }: World, evs: ExchangeVirtualServer): boolean {
  return owaName === undefined || listActiveHostHeaders(evs).some((name) => sameName(name, owaName));
}

export function checkHostHeaders(names: readonly string[]): CheckResult {
  const invalid = names.find(
    (name) => name.length > 253 || !name.split('.').every((label) => /^[a-z0-9-]{1,63}$/i.test(label)),
  );
  return rejectIf(invalid !== undefined, 'protocol.hostHeaderInvalid', { name: invalid ?? '' });
}

/** Stores the HTTP settings. The front-end servers log it if they can no longer use the back end (J-37). */
export function putHttpSettings(tx: Tx, evs: ExchangeVirtualServer, http: ProtocolSettings): void {
  const { world } = tx;
  const protocols = { ...evs.protocols, http };
  tx.patch('evs', evs.id, { protocols });
  if (world.frontEnds === undefined || !meetsSslRequirement(world, evs)) return;
  if (!meetsSslRequirement(world, { ...evs, protocols }))
    tx.emit(
      'frontEnd.requestRefused',
      evs.id,
      { evs: evs.name, members: world.frontEnds.join(', ') },
      'warning',
    );
}

/** Restores the host headers from Active Directory over any that were set in IIS (I-46). */
export function discardIisHostHeaders(tx: Tx, id: EvsId): void {
  const evs = tx.find('evs', id);
  if (evs === undefined) return;
  const { iisHostHeaders, ...settings } = protocolSettings(evs, 'http');
  if (iisHostHeaders === undefined) return;
  tx.cancel('iis', id);
  putHttpSettings(tx, evs, settings);
  tx.emit(
    'protocol.metabaseOverwritten',
    id,
    { server: evs.name, group: tx.get('group', evs.group).name },
    'debug',
  );
}
