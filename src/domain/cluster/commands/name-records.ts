import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning, getNodeByName } from '../../windows/commands/computer-checks.ts';
import { changeDnsRecord } from '../../windows/dns-records.ts';
import { canReachDomainController } from '../../windows/network.ts';
import { listClusterDnsRecords } from '../resources/name-registration.ts';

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

const findRecord = (world: World, name: string) =>
  listClusterDnsRecords(world).find((record) => sameName(record.name, name));

/** Deletes a network name's DNS record, so that the Cluster service can register a new one (I-24). */
export const deleteDnsRecord: CommandSpec<NameRecordCommand<'deleteDnsRecord'>> = {
  type: 'deleteDnsRecord',
  schema,
  place: 'DNS and WINS ▸ record ▸ Delete',
  prompt: 'dnscmd <server> /recorddelete <zone> <name> A /f',
  query: (world, { node, name }) =>
    runChecks([
      () => checkNameServerReachable(world, node),
      () => rejectIf(world.surroundings.dnsServerDown === true, 'nameServer.dnsStopped'),
      () => rejectIf(findRecord(world, name) === undefined, 'nameServer.noDnsRecord', { name }),
    ]),
  execute(tx, { name }) {
    const record = assertDefined(findRecord(tx.world, name));
    changeDnsRecord(tx, record, '');
    tx.emit('dns.recordDeleted', record.name, { name: record.name });
  },
};

/** Deletes a static mapping from all WINS servers, so that replication cannot bring it back (I-32). */
export const deleteWinsMapping: CommandSpec<NameRecordCommand<'deleteWinsMapping'>> = {
  type: 'deleteWinsMapping',
  schema,
  place: 'DNS and WINS ▸ static mapping ▸ Delete',
  prompt: 'netsh wins server delete name Name=<name>',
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
