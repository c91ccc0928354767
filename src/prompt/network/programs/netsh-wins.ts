import type { World } from '#domain';
import { canReachDomainController, listStaticWinsMappings, sameName } from '#domain/selectors';
import type { PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, columnar, outputResponse } from '../../responses.ts';
import { listNetworkHosts } from '../hosts.ts';
import { listNetbiosNames } from '../names.ts';
import { failWith, line } from '../output.ts';
import { type NetshCommand, submit } from './netsh-arguments.ts';

interface WinsRecord {
  readonly name: string;
  readonly address: string;
  readonly type: 'static' | 'dynamic';
}

/** Lists the static mappings and the names that running computers have registered (I-32). */
function listWinsRecords(world: World): readonly WinsRecord[] {
  const staticRecords = listStaticWinsMappings(world).map((one): WinsRecord => ({ ...one, type: 'static' }));
  const dynamicRecords = listNetworkHosts(world)
    .filter((host) => host.isReachableByUsers())
    .flatMap((host) =>
      listNetbiosNames(world, host).map(
        (name): WinsRecord => ({ name, address: host.address, type: 'dynamic' }),
      ),
    );
  return [...staticRecords, ...dynamicRecords]
    .map((record) => ({ ...record, name: record.name.toUpperCase() }))
    .filter((record, index, all) => all.findIndex(({ name }) => name === record.name) === index)
    .toSorted((one, other) => (one.name < other.name ? -1 : 1));
}

const recordTable = (records: readonly WinsRecord[]): readonly PromptOutputItem[] => [
  blankLine,
  ...columnar(
    line('wins.heading'),
    ...records.map(({ name, address, type }) =>
      line(`wins.${type}`, { name: name.padEnd(15), address: address.padEnd(16) }),
    ),
  ),
];

/** Defines a command that fails unless a WINS server responds. The domain controllers run WINS. */
const onServer = (command: NetshCommand): NetshCommand => ({
  ...command,
  run: (world, node, values) =>
    canReachDomainController(world, node.id) ? command.run(world, node, values) : failWith('wins.noServer'),
});

/** Defines a command that takes a name. Its records are not distinguished by `EndChar`. */
const onName = (
  run: (world: World, node: string, name: string, suffix: string) => ReturnType<NetshCommand['run']>,
) =>
  onServer({
    tags: ['name', 'endchar'],
    complete: (world) => listWinsRecords(world).map(({ name }) => `Name=${name}`),
    run: (world, node, { name = '', endchar = '' }) =>
      name === ''
        ? outputResponse([line('netsh.badValues'), line('help.netsh')], 1)
        : run(world, node.name, name, endchar),
  });

/** The commands that manage the WINS database, keyed by the words that select them. */
export const winsCommands: Readonly<Record<string, NetshCommand>> = {
  'wins server delete name': onName((world, node, name, suffix) => {
    // A mapping is deleted as a whole, so its Messenger and Server records may already be gone.
    const isGone =
      /^(03|20)$/.test(suffix) && !listStaticWinsMappings(world).some((one) => sameName(one.name, name));
    return submit(isGone ? [] : [{ type: 'deleteWinsMapping', node, name }]);
  }),
  'wins server show database': onServer({
    tags: ['servers'],
    run: (world) => outputResponse(recordTable(listWinsRecords(world))),
  }),
  'wins server show name': onName((world, _, name) => {
    const records = listWinsRecords(world).filter((record) => sameName(record.name, name));
    return records.length === 0 ? failWith('wins.noName', { name }) : outputResponse(recordTable(records));
  }),
};
