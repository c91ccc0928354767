import { hasBrowsers } from '../../balancing/lan.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import { findEvsByName, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { meetsSslRequirement } from '../certificates.ts';
import { protocolSettings } from '../exchange-servers.ts';
import { answersToOwaName, putHttpSettings } from '../host-headers.ts';
import type { ExchangeVirtualServer } from '../world.ts';

/** Whether the host headers in Active Directory include the name, so that it survives a failover (I-46). */
function hasLastingHostHeader(world: World, evs: ExchangeVirtualServer): boolean {
  const { iisHostHeaders: _temporary, ...http } = protocolSettings(evs, 'http');
  return answersToOwaName(world, { ...evs, protocols: { http } });
}

/** Outlook Web Access is published under a name to which no EVS's Web site answers (F2-41). */
const newOwaNameFault: FaultSpec = {
  hits: ['cluster'],
  targets: 'cluster',
  handbookPage: 'host-headers',
  consoles: ['exchange-system-manager', 'iis-manager'],
  alsoOfferedOn: 'nlb',
  survivesFailover: true,
  appliesTo: hasBrowsers,
  latentFailure: 'protocol.metabaseOverwritten',
  inject(tx) {
    const { directory, surroundings } = tx.world;
    const owaName = `${surroundings.owaName?.startsWith('webmail.') === true ? 'owa' : 'webmail'}.${directory.domain}`;
    tx.setSurroundings({ owaName });
    tx.emit('owa.nameChanged', owaName, { name: owaName });
  },
  heal(tx) {
    const { owaName = '' } = tx.world.surroundings;
    for (const evs of rows(tx.world, 'evs').filter((row) => !hasLastingHostHeader(tx.world, row))) {
      const { iisHostHeaders: _temporary, hostHeaders = [], ...http } = protocolSettings(evs, 'http');
      putHttpSettings(tx, evs, { ...http, hostHeaders: [...hostHeaders, owaName] });
    }
  },
  healed: (world) => rows(world, 'evs').every((evs) => hasLastingHostHeader(world, evs)),
};

function setSslRequired(tx: Tx, name: string, isRequired: boolean): void {
  const evs = findEvsByName(tx.world, name);
  if (evs === undefined) return;
  const { requireSsl: _before, formsAuthentication: _forms, ...http } = protocolSettings(evs, 'http');
  putHttpSettings(tx, evs, isRequired ? { ...http, requireSsl: true } : http);
  tx.emit('protocol.changed', evs.id, { server: evs.name, protocol: 'HTTP' });
}

/** Someone requires SSL on the back-end server, which the front-end servers reach only over HTTP (F2-42). */
const backEndSslFault: FaultSpec = {
  hits: ['evs'],
  targets: 'virtualServers',
  handbookPage: 'host-headers',
  consoles: ['exchange-system-manager', 'iis-manager', 'event-viewer'],
  survivesFailover: true,
  appliesTo: hasBrowsers,
  inject: (tx, hit) => setSslRequired(tx, hit, true),
  heal: (tx, hit) => setSslRequired(tx, hit, false),
  healed(world, hit) {
    const evs = findEvsByName(world, hit);
    return evs === undefined || meetsSslRequirement(world, evs);
  },
};

/** Faults between browsers and Outlook Web Access. */
export const webAccessFaults = {
  newOwaName: newOwaNameFault,
  backEndSsl: backEndSslFault,
};
