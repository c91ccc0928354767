import type { ClusterDescription } from '#levels';

/** A small linear congruential generator, so that each index always gives the same description. */
function createDice(seed: number) {
  let state = Math.imul(seed + 1, 2_654_435_761) >>> 0;
  const roll = (sides: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * sides);
  };
  return { roll, pick: <T>(...items: readonly T[]) => items[roll(items.length)] as T };
}

/** Matches the names and addresses of the course's levels, all of which a random description replaces. */
export const DEFAULT_NAMES =
  /\bNODE\d|\bEVS\d|\bFS\d|\bDC\d\b|\bWEB\d|MAILCLUS|FILECLUS|corp\.example|\bCORP\b|DC=corp|\b10\.1\.\d+\.\d+|192\.168\.10\.|svc-cluster/i;

/** Returns a valid description that replaces every default name and subnet. Names have up to 15 characters. */
export function createRandomDescription(seed: number): ClusterDescription {
  const { roll, pick } = createDice(seed);
  const is2003 = seed % 2 === 0;
  const prefix = pick('LON-', '4A-', 'HAMBURG-SUD-', 'x');
  const [network, length] = pick(['172.20.5', 24], ['10.77.200', 22], ['192.168.3', 26], ['10.200.0', 16]);
  let nextHost = 2;
  const address = () => (roll(3) === 0 ? {} : { address: `${network}.${nextHost++ * 2}` });
  const hosts = (kind: string, count: number) =>
    Array.from({ length: count }, (_, index) => ({
      name: `${prefix}${kind}-${index + 1}`.toUpperCase(),
      ...address(),
    }));
  const hasSites = roll(4) === 0;
  const nodes = hosts('N', 1 + roll(8)).map((node, index) => ({
    ...node,
    ...(hasSites && { site: index === 0 ? 'Köln' : pick('Köln', 'Leeds') }),
  }));
  const names = nodes
    .map(({ name }) => ({ name, order: roll(100) }))
    .toSorted((a, b) => a.order - b.order)
    .map(({ name }) => name);
  const most = is2003 ? (nodes.length > 2 ? nodes.length - 1 : 4) : 8;
  const hasOwners = roll(2) === 0;
  const services = hosts('S', 1 + roll(most)).map((service, index) => {
    const host = names[index % names.length] ?? '';
    const owners = [host, ...names.filter((name) => name !== host && roll(2) === 0)];
    return { ...service, users: pick(1, 450, 800, 5_000, 20_000), ...(hasOwners && { owners }) };
  });
  return {
    generation: is2003 ? '2003' : 'current',
    domain: pick('ad.fabrikam.test', 'intern.muster-gmbh.de', 'contoso.test'),
    network: { subnet: `${network}.0/${length}`, ...(roll(2) === 0 && { gateway: `${network}.61` }) },
    heartbeat: pick('192.168.77.0/24', '10.99.0.0/28', 'none'),
    controllers: hosts('D', 1 + roll(3)),
    cluster: {
      ...hosts('C', 1)[0],
      quorum: is2003 ? pick('disk', 'majority') : pick('disk', 'share', 'cloud', 'none'),
      ...(is2003 && { account: 'sa.mscs-01' }),
    },
    nodes,
    services,
    redundancy: { powerFeeds: pick(1, 2), storagePaths: pick(1, 2), switches: pick(1, 2) },
    ...(is2003 && roll(4) === 0 && { frontEnds: hosts('W', 1 + roll(4)) }),
    ...(is2003 && roll(4) === 0 && { servicePack: pick(1, 2) }),
    ...(is2003 && roll(4) === 0 && { logDrive: '300GB' }),
  };
}
