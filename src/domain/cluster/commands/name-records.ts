import { z } from 'zod/mini';
import { isValidUnicastAddress } from '../../core/addresses.ts';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findNodeByName, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { findControllerByName } from '../../windows/directory/controllers.ts';
import { changeDnsRecord, findDnsRecord, storeDnsRecord } from '../../windows/dns-records.ts';
import { canReachDomainController } from '../../windows/network.ts';
import { findManagedDnsRecord } from '../resources/name-registration.ts';

interface NameRecordCommand<T extends string> {
  readonly type: T;
  /** The computer from which the name server is managed. */
  readonly node: string;
  readonly name: string;
}

const schema = () => z.strictObject({ node: z.string(), name: z.string() });

/** The domain controllers are also the DNS and WINS servers. */
const checkNameServerReachable = (world: World, node: string) =>
  checkNodeRunning(world, node) ??
  rejectIf(!canReachDomainController(world, getNodeByName(world, node).id), 'nameServer.unreachable', {
    node,
  });

export interface AddDnsRecord extends NameRecordCommand<'addDnsRecord'> {
  readonly address: string;
}

/** Adds a static host record. Its owner is the administrator, so the Cluster service cannot update it (I-22). */
export const addDnsRecord: CommandSpec<AddDnsRecord> = {
  type: 'addDnsRecord',
  schema: () => z.strictObject({ node: z.string(), name: z.string(), address: z.string() }),
  prompt: 'dnscmd <server> /recordadd <zone> <name> A <address>',
  query(world, { node, name, address }) {
    const isValid = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/i.test(name) && isValidUnicastAddress(address);
    const isNlbName = sameName(`${name}.${world.directory.domain}`, world.nlb?.name ?? '');
    const owner =
      findManagedDnsRecord(world, name) ?? findNodeByName(world, name) ?? findControllerByName(world, name);
    return runChecks([
      () => checkNameServerReachable(world, node),
      () => rejectIf(world.surroundings.dnsServerDown === true, 'nameServer.dnsStopped'),
      () => rejectIf(!isValid, 'nameServer.invalidRecord'),
      () => rejectIf(owner !== undefined || isNlbName, 'nameServer.recordExists', { name }),
    ]);
  },
  execute(tx, { name, address }) {
    changeDnsRecord(tx, findDnsRecord(tx.world, name) ?? { name, address: '' }, address);
    storeDnsRecord(tx, { ...assertDefined(findDnsRecord(tx.world, name)), isForeign: true, isStatic: true });
    tx.emit('dns.recordAdded', name, { name, address });
  },
};

/** Deletes a network name's DNS record, so that the Cluster service can register a new one (I-24). */
export const deleteDnsRecord: CommandSpec<NameRecordCommand<'deleteDnsRecord'>> = {
  type: 'deleteDnsRecord',
  schema,
  prompt: 'dnscmd <server> /recorddelete <zone> <name> A /f',
  query: (world, { node, name }) =>
    runChecks([
      () => checkNameServerReachable(world, node),
      () => rejectIf(world.surroundings.dnsServerDown === true, 'nameServer.dnsStopped'),
      () => rejectIf(findManagedDnsRecord(world, name) === undefined, 'nameServer.noDnsRecord', { name }),
    ]),
  execute(tx, { name }) {
    const record = assertDefined(findManagedDnsRecord(tx.world, name));
    changeDnsRecord(tx, record, '');
    tx.emit('dns.recordDeleted', record.name, { name: record.name });
  },
};

/** Deletes a static mapping from all WINS servers, so that replication cannot bring it back (I-32). */
export const deleteWinsMapping: CommandSpec<NameRecordCommand<'deleteWinsMapping'>> = {
  type: 'deleteWinsMapping',
  schema,
  prompt: 'netsh wins server \\\\<server> delete name Name=<name> EndChar=<suffix>',
  query: (world, { node, name }) =>
    runChecks([
      () => checkNameServerReachable(world, node),
      () =>
        rejectIf(
          world.surroundings.staticWinsNames?.some((one) => sameName(one, name)) !== true,
          'nameServer.noStaticMapping',
          { name },
        ),
    ]),
  execute(tx, { name }) {
    tx.setSurroundings({
      staticWinsNames: (tx.world.surroundings.staticWinsNames ?? []).filter((one) => !sameName(one, name)),
    });
    tx.emit('wins.mappingDeleted', name, { name });
  },
};
