import type { FaultKind, StateClue, World } from '#domain';
import { findDnsRecord, findPart, findResourceByName, listClusterNodes, rows } from '#domain/selectors';

/** Lists the states that the fault might have caused, most specific first. */
export function listFaultStateClues(start: World, fault: FaultKind, hit: string): readonly StateClue[] {
  const named = [
    'emptyPort',
    'linkLight',
    'systemDisk',
    'screen',
    'powerLight',
    'store',
    'sslRequired',
  ] as const;
  const nlb = start.nlb?.name ?? '';
  const commands = listClusterNodes(start).flatMap(({ name: computer }): readonly StateClue[] => {
    if (fault === 'webHang') return [{ kind: 'command', computer, line: `telnet ${hit} 80`, input: 'GET /' }];
    if (fault === 'gateway') return [{ kind: 'command', computer, line: `ping ${start.directory.gateway}` }];
    if (fault === 'dnsServer') return listLookupClues(start, computer);
    const name = findResourceByName(start, hit)?.parameters.networkName;
    const shows = name && findDnsRecord(start, name)?.address;
    return fault === 'staleRecord' && shows
      ? [{ kind: 'command', computer, line: `nslookup ${name}`, shows }]
      : [];
  });
  const byFault: { readonly [Kind in FaultKind]?: readonly StateClue[] } = {
    newOwaName: rows(start, 'evs').map(({ name }) => ({ kind: 'hostHeader', name })),
    multicastArp: [{ kind: 'routerArp', name: nlb }],
    switchFlooding: [{ kind: 'switchFlooding', name: nlb }],
  };
  return [
    ...(byFault[fault] ?? []),
    ...named.map((kind) => ({ kind, name: hit })),
    ...(findPart(start, hit)?.ports ?? [])
      .filter((port) => port !== hit)
      .map((name) => ({ kind: 'linkLight' as const, name })),
    { kind: 'node', name: hit, state: 'Down' },
    { kind: 'resource', name: hit, state: 'Failed' },
    ...commands.slice(0, 1),
  ];
}

/** Lists the lookups of virtual servers that return no address. */
const listLookupClues = (world: World, computer: string): readonly StateClue[] =>
  rows(world, 'evs').flatMap(({ name, group }) => {
    const lacks = rows(world, 'resource').find(
      (one) => one.group === group && one.resourceType === 'IP Address',
    )?.parameters.address;
    return lacks === undefined ? [] : [{ kind: 'command', computer, line: `nslookup ${name}`, lacks }];
  });

/** Lists the states that a mistake might have caused on these objects. */
export const listMistakeStateClues = (objects: readonly string[]): readonly StateClue[] =>
  [...new Set(objects)].flatMap((name): readonly StateClue[] => [
    ...(['emptyPort', 'powerLight', 'sharedFeed'] as const).map((kind) => ({ kind, name })),
    { kind: 'node', name, state: 'Paused' },
    { kind: 'node', name, state: 'Down' },
    { kind: 'resource', name, state: 'Failed' },
    { kind: 'resource', name, state: 'Offline' },
  ]);
