import type { SandboxTemplateId } from '../../platform/routes/sandbox-ids.ts';

/** A cluster that the sandbox can start with. */
export interface SandboxTemplate {
  /** The devices in each rack, from top to bottom. Every rack also has a power strip and a UPS. */
  readonly racks: readonly (readonly string[])[];
  /** The node that hosts each Exchange Virtual Server, starting with EVS1. */
  readonly evsOwners: readonly string[];
  /** Whether each rack is a separate site. The cluster then uses a majority node set. */
  readonly isMultiSite?: true;
  /** Whether EVS1 has a small log drive, growing logs and a nightly backup. */
  readonly hasLogDrive?: true;
  /** Whether the parts shelf is available. */
  readonly hasShelf?: true;
}

const nodes = (first: number, last: number): readonly string[] =>
  Array.from({ length: last - first + 1 }, (_, index) => `NODE${first + index}`);

const twoNodeRack = ['LAN-SW1', ...nodes(1, 2), 'DC1', 'ARRAY1'];

export const sandboxTemplates: Readonly<Record<SandboxTemplateId, SandboxTemplate>> = {
  'active-passive': { racks: [twoNodeRack], evsOwners: nodes(1, 1) },
  'active-active': { racks: [twoNodeRack], evsOwners: nodes(1, 2) },
  'n-plus-one': {
    racks: [
      ['LAN-SW1', 'HUB1', ...nodes(1, 4)],
      ['FC-SW1', 'FC-SW2', 'DC1', 'ARRAY1'],
    ],
    evsOwners: nodes(1, 3),
  },
  'eight-nodes': {
    racks: [
      ['LAN-SW1', 'HUB1', 'FC-SW1', 'FC-SW2', ...nodes(1, 4)],
      ['FC-SW3', 'FC-SW4', ...nodes(5, 8), 'DC1', 'ARRAY1'],
    ],
    evsOwners: nodes(1, 7),
  },
  // EVS1 runs at the smaller site, so a partition between the sites causes a failover.
  'majority-node-set': {
    racks: [
      ['LAN-SW1', 'HUB1', 'FC-SW1', ...nodes(1, 2), 'DC1'],
      ['LAN-SW2', 'HUB2', 'FC-SW2', 'NODE3', 'ARRAY1'],
    ],
    evsOwners: ['NODE3'],
    isMultiSite: true,
  },
  nlb: { racks: [twoNodeRack, ['WEB1', 'WEB2', 'WEB3']], evsOwners: nodes(1, 1) },
  backups: {
    racks: [['LAN-SW1', ...nodes(1, 2), 'DC1', 'DC2', 'ARRAY1']],
    evsOwners: nodes(1, 1),
    hasLogDrive: true,
  },
  'empty-racks': { racks: [['LAN-SW1', 'DC1'], []], evsOwners: [], hasShelf: true },
};

/** Returns the template's devices whose names start with `prefix`, such as `NODE` or `WEB`. */
export function listDevices({ racks }: SandboxTemplate, prefix: string): readonly string[] {
  return racks.flat().filter((name) => name.startsWith(prefix));
}

/** Returns the domain controllers other than DC1, which every site has. */
export const listOtherControllers = (template: SandboxTemplate): readonly string[] =>
  listDevices(template, 'DC').slice(1);
