import { z } from 'zod/mini';
import { findFrontEnd } from '../../balancing/forms-authentication.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Reason } from '../../core/reasons.ts';
import { rejectedResult } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { checkExchangeAdmin } from '../../windows/commands/permission-checks.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { nodesWithoutCertificate } from '../certificates.ts';
import { mailProtocols, protocolResource, protocolSettings } from '../exchange-servers.ts';
import { checkHostHeaders, discardIisHostHeaders, putHttpSettings } from '../host-headers.ts';
import { findProtocolLogNode } from '../protocol-bindings.ts';
import { isOnSharedDisk } from '../stores.ts';
import type { MailProtocol } from '../world.ts';
import {
  checkDataPath,
  checkServerManageable,
  checkSystemManager,
  getEvsByName,
} from './exchange-support.ts';

export interface SetProtocolProperties {
  readonly type: 'setProtocolProperties';
  readonly node: string;
  readonly server: string;
  readonly protocol: MailProtocol;
  /** Whether to listen on (All Unassigned) instead of the EVS address (E-74). */
  readonly unassigned?: boolean;
  /** The SMTP log folder. Null disables logging (E-73). */
  readonly logDirectory?: string | null;
  /** Whether browsers must use SSL. Applies only to HTTP (E-75). */
  readonly requireSsl?: boolean;
  /** Whether browsers log on through a form, which requires SSL. Applies only to HTTP (J-37). */
  readonly formsAuthentication?: boolean;
  /** All names besides the EVS's own to which the Web site answers. Applies only to HTTP (I-46). */
  readonly hostHeaders?: string[];
}

/** Checks that the SMTP log folder is on a local drive or on one of the server's own shared disks (E-73). */
function checkLogDirectory(
  world: World,
  { server, protocol, logDirectory }: SetProtocolProperties,
): CheckResult {
  if (typeof logDirectory !== 'string') return null;
  if (protocol !== 'smtp') return rejectedResult('protocol.noLog', { protocol }) as CheckResult;
  if (!/^[A-Za-z]:\\[^"*?<>|/:]+$/.test(logDirectory))
    return rejectedResult('path.invalid', { path: logDirectory }) as CheckResult;
  return isOnSharedDisk(world, logDirectory) ? checkDataPath(world, server, logDirectory) : null;
}

/**
 * Warns about nodes that have no certificate and about front-end servers, which connect without SSL (E-75).
 */
function sslWarnings(world: World, server: string): readonly Reason[] {
  const nodes = nodesWithoutCertificate(world, getEvsByName(world, server)).map(({ name }) => name);
  return [
    ...(nodes.length === 0
      ? []
      : [{ reason: 'protocol.certificateMissing', params: { nodes: nodes.join(', ') } } as const]),
    ...(world.frontEnds === undefined
      ? []
      : [{ reason: 'protocol.frontEndsSpeakPlain', params: { nodes: world.frontEnds.join(', ') } } as const]),
  ];
}

function warningsOf(
  world: World,
  { server, unassigned, logDirectory, requireSsl, formsAuthentication }: SetProtocolProperties,
): readonly Reason[] {
  const isLocal = typeof logDirectory === 'string' && !isOnSharedDisk(world, logDirectory);
  return [
    ...(requireSsl === true || formsAuthentication === true ? sslWarnings(world, server) : []),
    ...(unassigned === true ? [{ reason: 'protocol.unassigned', params: { server } } as const] : []), // E-74
    ...(isLocal ? [{ reason: 'protocol.logLocal', params: { path: logDirectory } } as const] : []), // E-73
  ];
}

/** A front-end server has only its logon method to set [SIM]. It is assumed to have a certificate (J-37). */
function checkFrontEnd(world: World, command: CommandPayload<SetProtocolProperties>): CheckResult {
  const { node, server, protocol, unassigned, logDirectory, requireSsl, hostHeaders } = command;
  const hasOtherFields = [unassigned, logDirectory, requireSsl, hostHeaders].some((one) => one !== undefined);
  return (
    checkSystemManager(world, node) ??
    checkExchangeAdmin(world, node) ??
    rejectIf(protocol !== 'http' || hasOtherFields, 'protocol.frontEndSetting', { server })
  );
}

function setFrontEndLogon(tx: Tx, { id, name }: ComputerNode, usesForms: boolean | undefined): void {
  if (usesForms !== undefined) tx.patch('node', id, { formsAuthentication: usesForms || undefined });
  tx.emit('protocol.changed', id, { server: name, protocol: 'HTTP' });
}

/**
 * Sets a protocol virtual server's IP binding, SMTP log folder, SSL requirement or host headers (E-73 to E-75). A new
 * binding takes effect the next time the resource comes online. On a front-end server, it sets
 * `formsAuthentication` (J-33).
 */
export const setProtocolProperties: CommandSpec<SetProtocolProperties> = {
  type: 'setProtocolProperties',
  schema: () =>
    z.strictObject({
      node: z.string(),
      server: z.string(),
      protocol: z.enum(mailProtocols),
      unassigned: z.optional(z.boolean()),
      logDirectory: z.optional(z.nullable(z.string())),
      requireSsl: z.optional(z.boolean()),
      formsAuthentication: z.optional(z.boolean()),
      hostHeaders: z.optional(z.array(z.string()).check(z.maxLength(32))),
    }),
  query(world, command) {
    const { node, server, protocol } = command;
    if (findFrontEnd(world, server) !== undefined) return runChecks([() => checkFrontEnd(world, command)]);
    const result = runChecks([
      () => checkServerManageable(world, node, server),
      () =>
        rejectIf(
          protocolResource(world, getEvsByName(world, server), protocol) === undefined,
          'protocol.unknown',
          {
            server,
            protocol,
          },
        ),
      () => checkLogDirectory(world, command),
      () =>
        rejectIf(
          (command.requireSsl ?? command.formsAuthentication) !== undefined && protocol !== 'http',
          'protocol.noSsl',
          { protocol },
        ),
      () =>
        rejectIf(command.hostHeaders !== undefined && protocol !== 'http', 'protocol.noHostHeaders', {
          protocol,
        }),
      () => checkHostHeaders(command.hostHeaders ?? []),
    ]);
    return result.ok ? { ...result, warnings: warningsOf(world, command) } : result;
  },
  execute(tx, { server, protocol, unassigned, logDirectory, requireSsl, formsAuthentication, hostHeaders }) {
    const frontEnd = findFrontEnd(tx.world, server);
    if (frontEnd !== undefined) return setFrontEndLogon(tx, frontEnd, formsAuthentication);
    if (protocol === 'http') discardIisHostHeaders(tx, getEvsByName(tx.world, server).id);
    const evs = getEvsByName(tx.world, server);
    const {
      unassigned: before = false,
      logDirectory: logBefore,
      requireSsl: sslBefore = false,
      formsAuthentication: formsBefore = false,
      loggedOn,
      ...rest
    } = protocolSettings(evs, protocol);
    const log = logDirectory === undefined ? logBefore : (logDirectory ?? undefined);
    const isNewLog = log !== logBefore;
    const owner = isNewLog ? findProtocolLogNode(tx.world, evs, protocol) : loggedOn;
    const settings = {
      ...rest,
      ...(hostHeaders === undefined ? {} : { hostHeaders }),
      ...((unassigned ?? before) ? { unassigned: true } : {}),
      ...((requireSsl ?? sslBefore) ? { requireSsl: true } : {}),
      ...((formsAuthentication ?? formsBefore) ? { formsAuthentication: true as const } : {}),
      ...(log === undefined ? {} : { logDirectory: log }),
      ...(log === undefined || owner === undefined ? {} : { loggedOn: owner }),
    };
    if (protocol === 'http') putHttpSettings(tx, evs, settings);
    else tx.patch('evs', evs.id, { protocols: { ...evs.protocols, [protocol]: settings } });
    tx.emit('protocol.changed', evs.id, { server: evs.name, protocol: protocol.toUpperCase() });
  },
};
