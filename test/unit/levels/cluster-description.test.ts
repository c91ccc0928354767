import { describe, expect, it } from 'vitest';
import { describeLevelError } from '#content';
import { createTranslator } from '#courseware/translate';
import { type ClusterDescription, completeDescription, parseClusterDescription } from '#levels';
import {
  deriveDefaults,
  toDraft,
  toWrittenDescription,
  withAddedRow,
  withField,
  withoutRow,
  withRow,
} from '../../../src/app/sandbox/describe/draft.ts';
import { createTemplateLevel } from '../../../src/app/sandbox/templates/template-level.ts';
import { createRandomDescription } from '../../support/random-description.ts';

function parse(value: unknown): ClusterDescription {
  const parsed = parseClusterDescription(value);
  return parsed.ok ? parsed.value : expect.fail(JSON.stringify(parsed.error));
}

const nodes = ['A', 'B', 'C'];

describe('a cluster description', () => {
  it('needs only nodes, and derives the subnet from an address', () => {
    expect(
      completeDescription(parse({ nodes: [{ name: 'lon-1', address: '172.20.5.10' }, 'lon-2'] })),
    ).toMatchObject({
      subnet: { text: '172.20.5.0/24', mask: '255.255.255.0' },
      gateway: '172.20.5.1',
      controllers: [{ address: '172.20.5.2' }],
      nodes: [{ name: 'LON-1' }, { name: 'LON-2', address: '172.20.5.22' }],
      services: [{ users: 300, preferredOwners: ['LON-1', 'LON-2'], possibleOwners: [] }],
    });
  });

  it('keeps the heartbeat out of the client subnet', () => {
    expect(completeDescription(parse({ nodes, network: { subnet: '192.168.0.0/16' } })).heartbeat?.text).toBe(
      '10.10.10.0/24',
    );
  });

  it('accepts other letter case, an unquoted generation and empty keys', () => {
    const written = {
      generation: 2003,
      domain: 'AD.Test',
      heartbeat: 'None',
      services: null,
      cluster: { quorum: 'Majority' },
      nodes,
    };
    expect(completeDescription(parse(written))).toMatchObject({
      generation: '2003',
      domain: 'ad.test',
      heartbeat: null,
      quorum: 'majority',
    });
  });

  it.each([
    ['nodes', 'value.range', { nodes: [...'ABCDEFGHI'] }],
    ['nodes[0].name', 'value.range', { nodes: ['SIXTEEN-LETTERS1'] }],
    ['nodes[0].name', 'value.format', { nodes: ['<b>'] }],
    ['nodes[0].name', 'cluster.windowsName', { nodes: ['12345'] }],
    ['nodes[0].name', 'cluster.domainName', { nodes: ['CORP'] }],
    ['nodes[0].name', 'cluster.equipmentName', { nodes: ['ARRAY1'] }],
    ['nodes[1].name', 'cluster.duplicateName', { nodes: ['A', 'a'] }],
    ['nodes[0].name', 'cluster.duplicateName', { nodes: ['EVS1'] }],
    [
      'nodes[0].address',
      'cluster.outsideSubnet',
      { network: { subnet: '10.0.0.0/24' }, nodes: [{ name: 'A', address: '10.0.0.255' }] },
    ],
    [
      'nodes[0].address',
      'cluster.unusableAddress',
      { network: { subnet: '10.0.0.0/24' }, nodes: [{ name: 'A', address: '10.0.0.05' }] },
    ],
    [
      'nodes[0].address',
      'cluster.duplicateAddress',
      { network: { gateway: '10.1.0.9' }, nodes: [{ name: 'A', address: '10.1.0.9' }] },
    ],
    [
      'nodes[0].heartbeatAddress',
      'cluster.noHeartbeat',
      { heartbeat: 'none', nodes: [{ name: 'A', heartbeatAddress: '10.9.0.1' }] },
    ],
    ['nodes[1].site', 'cluster.sites', { nodes: [{ name: 'A', site: 'Leeds' }, 'B'] }],
    ['network.subnet', 'cluster.invalidSubnet', { network: { subnet: '10.0.0.0/33' } }],
    ['network.subnet', 'cluster.smallSubnet', { network: { subnet: '10.0.0.0/29' } }],
    ['heartbeat', 'cluster.overlap', { heartbeat: '10.1.5.0/24' }],
    ['cluster.quorum', 'value.notOneOf', { cluster: { quorum: 'cloud' } }],
    ['cluster.account', 'cluster.builtInAccount', { cluster: { account: 'Administrator' } }],
    ['services', 'cluster.tooManyServers', { services: ['X', 'Y', 'Z'] }],
    ['services[0].owners[1]', 'cluster.unknownOwner', { services: [{ name: 'X', owners: ['A', 'D'] }] }],
    [
      'services[1].owners',
      'cluster.sharedNode',
      {
        services: [
          { name: 'X', owners: 'A' },
          { name: 'Y', owners: 'A' },
        ],
      },
    ],
    ['frontEnds', 'cluster.only2003', { generation: 'current', frontEnds: ['W'] }],
  ])('names the field %s in the error %s', (path, code, changes) => {
    const parsed = parseClusterDescription({ nodes, ...changes });
    const errors = parsed.ok ? [] : parsed.error;
    expect(errors).toMatchObject([{ path, code }]);
    for (const language of ['en', 'de'] as const)
      expect(
        JSON.stringify(errors.map((one) => describeLevelError(one, createTranslator(language)))),
      ).not.toMatch(/levels-schema|\{\{/);
  });

  it.each([
    ['MÜNCHEN', '„MÜNCHEN“ ist kein gültiger Name.'],
    ['', 'Der Name fehlt.'],
  ])('states the rule for the name “%s”', (name, message) => {
    const parsed = parseClusterDescription({ nodes: [{ name }] });
    expect(
      parsed.ok ? [] : parsed.error.map((one) => describeLevelError(one, createTranslator('de'))),
    ).toEqual([{ message, remedy: expect.stringContaining('1 bis 15 Zeichen: die Buchstaben A bis Z') }]);
  });

  it.each([
    ['active-passive', '245e792de5887595'],
    ['active-active', 'f02f86cccb5a6a3b'],
    ['n-plus-one', '66b17d61fdec002e'],
    ['eight-nodes', '030a1347da21dcfe'],
    ['majority-node-set', 'b76e6505bf0bfca0'],
    ['nlb', '399c188d77e927fa'],
  ] as const)('builds the %s template as its saved runs have it', (id, hash) => {
    expect(createTemplateLevel(id).hash).toBe(hash);
  });
});

describe('the form of a description', () => {
  it('keeps every value', () => {
    for (let seed = 0; seed < 100; seed++) {
      const description = createRandomDescription(seed);
      expect(parse(toWrittenDescription(toDraft(description)))).toEqual(description);
    }
  });

  it('shows the defaults that the builder derives', () => {
    for (let seed = 0; seed < 100; seed++) {
      const description = createRandomDescription(seed);
      const { subnet, gateway, heartbeat, cluster, nodes, controllers, frontEnds, services } =
        completeDescription(description);
      const addresses = (hosts: readonly { address: string }[]) => hosts.map(({ address }) => ({ address }));
      expect(deriveDefaults(toDraft(description), [])).toMatchObject({
        subnet,
        gateway,
        heartbeat,
        cluster: { address: cluster.address },
        nodes: nodes.map(({ address, heartbeatAddress }) => ({ address, heartbeatAddress })),
        controllers: addresses(controllers),
        frontEnds: addresses(frontEnds),
        services: services.map(({ address, preferredOwners }) => ({ address, preferredOwners })),
      });
    }
  });

  it('updates the defaults while other fields are invalid', () => {
    let draft = withRow(toDraft(parse({ nodes })), 'nodes', { key: 0, name: 'no good', address: '172.' });
    draft = withAddedRow(withField(draft, 'network.gateway', '172.20.5.1'), 'nodes');
    draft = withField(withField(draft, 'domain', 'ad.test'), 'generation', 'current');
    const parsed = parseClusterDescription(toWrittenDescription(draft));
    expect(deriveDefaults(draft, parsed.ok ? expect.fail() : parsed.error)).toMatchObject({
      netbiosName: 'AD',
      cluster: { name: 'FILECLUS', address: '172.20.5.30' },
      nodes: [21, 22, 23, 24].map((host) => ({ address: `172.20.5.${host}` })),
    });
  });

  it('reports a malformed value in German without the English name of its format', () => {
    const malformed = { network: { subnet: '?', gateway: '?' }, heartbeat: '?', domain: '?', logDrive: '?' };
    const parsed = parseClusterDescription({ nodes: ['?'], cluster: { account: '?' }, ...malformed });
    const errors = parsed.ok ? [] : parsed.error;
    expect(errors).toHaveLength(7);
    for (const error of errors)
      expect(describeLevelError(error, createTranslator('de')).message).not.toContain(error.params.format);
  });

  it('follows a renamed or removed owner, and continues the numbering', () => {
    const draft = toDraft(parse({ nodes, services: [{ name: 'X', owners: ['B', 'A', 'C'] }] }));
    const changed = withAddedRow(
      withoutRow(withRow(draft, 'nodes', { key: 1, name: 'MBX-09' }), 'nodes', 2),
      'nodes',
    );
    expect(parse(toWrittenDescription(changed))).toMatchObject({
      nodes: [{ name: 'A' }, { name: 'MBX-09' }, { name: 'MBX-10' }],
      services: [{ owners: ['MBX-09', 'A'] }],
    });
  });
});
