import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandResult, Reason } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { setNodeLicense } from '../agent-changes.ts';
import { findNodeLicense, listEvssOnNode } from '../agents.ts';
import type { LicenseLimits } from '../world.ts';

/** The input that Setup and the License Wizard have in common (GX-43). */
export interface LicensingFields {
  readonly node: string;
  /** The EVS to maintain. Can be omitted if the node hosts only one. */
  readonly evs?: string;
  /** The number of mailboxes to license. Defaults to the purchased limit, or else to the EVS's count. */
  readonly mailboxes?: number;
}

/** The schema for `installGoExchange` and `licenseGoExchange`. */
export const licensingCommandSchema = () =>
  z.strictObject({
    node: z.string().check(z.minLength(1)),
    evs: z.optional(z.string().check(z.minLength(1))),
    mailboxes: z.optional(z.int().check(z.nonnegative())),
  });

function chosenServer(world: World, { node, evs }: LicensingFields): ExchangeVirtualServer | undefined {
  return listEvssOnNode(world, getNodeByName(world, node)).find(({ name }) => sameName(name, evs ?? name));
}

/**
 * Returns the license that the node would receive, or undefined if all purchased licenses are issued to other
 * nodes (GX-45).
 */
function termsFor(world: World, command: LicensingFields): LicenseLimits | undefined {
  const { boughtLicences: bought, issuedLicences: issued = [] } = world;
  const own = findNodeLicense(world, getNodeByName(world, command.node));
  if (own === undefined && bought !== undefined && issued.length >= bought.licences) return undefined;
  const mailboxes =
    command.mailboxes ?? bought?.mailboxes ?? assertDefined(chosenServer(world, command)).users;
  const runs = (own ?? bought)?.runs;
  return runs === undefined ? { mailboxes } : { mailboxes, runs };
}

function warningsOf(world: World, command: LicensingFields): readonly Reason[] {
  const { node } = command;
  const evs = assertDefined(chosenServer(world, command));
  const terms = termsFor(world, command);
  if (terms === undefined) return [{ reason: 'goexchange.noLicenceLeft', params: { node } }];
  const others = listEvssOnNode(world, getNodeByName(world, node)).flatMap((one) =>
    one === evs ? [] : [one.name],
  );
  const warnings: Reason[] = [];
  if (others.length > 0)
    warnings.push({
      reason: 'goexchange.othersIgnored',
      params: { evs: evs.name, others: others.join(', ') },
    });
  if (terms.mailboxes < evs.users)
    warnings.push({ reason: 'goexchange.licenceTooSmall', params: { evs: evs.name, users: evs.users } });
  return warnings;
}

/**
 * Validates the EVS and mailbox count. The EVS must be in the node's Active Groups, and must be named if
 * there is more than one (X-3, X-5, GX-44).
 */
export function validateLicensing(world: World, command: LicensingFields): CommandResult {
  const { node, evs, mailboxes = 0 } = command;
  const offered = listEvssOnNode(world, getNodeByName(world, node)).length;
  const maxMailboxes = world.boughtLicences?.mailboxes ?? mailboxes;
  const result = runChecks([
    () => rejectIf(offered === 0, 'goexchange.noServerHere', { node }),
    () => rejectIf(offered > 1 && evs === undefined, 'goexchange.chooseServer', { node }),
    () =>
      rejectIf(chosenServer(world, command) === undefined, 'goexchange.serverElsewhere', {
        node,
        evs: evs ?? '',
      }),
    () => rejectIf(mailboxes > maxMailboxes, 'goexchange.notBought', { most: maxMailboxes }),
  ]);
  return result.ok ? { ok: true, warnings: warningsOf(world, command) } : result;
}

/** Licenses the node's agent and assigns it to the selected EVS. Existing jobs and history are preserved. */
export function licenseAgentForEvs(tx: Tx, command: LicensingFields): void {
  const { id, name, goexchange = { jobs: [], runs: [] } } = getNodeByName(tx.world, command.node);
  const evs = assertDefined(chosenServer(tx.world, command)).name;
  setNodeLicense(tx, id, termsFor(tx.world, command));
  tx.patch('node', id, { goexchange: { ...goexchange, evs } });
  tx.emit('goexchange.designated', id, { node: name, evs });
}
