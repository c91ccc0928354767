import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { commandSpecs } from '#domain';
import {
  procedureFiles,
  readProcedures,
  readRejections,
  readTestPaths,
} from '../procedures/read-procedures.ts';

/** The expected step count for each procedure, by file. Guards against accidentally deleted steps. */
const PROCEDURES: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  cluster: {
    'Create a server cluster': 25,
    'Add nodes': 10,
    'Create the MSDTC resource': 11,
    'Set a failover policy': 7,
    'Pause and resume a node': 5,
  },
  'virtual-servers': {
    'Create an EVS with the Cluster Application Wizard': 22,
    'Create the EVS group': 8,
    'Create the IP Address resource': 14,
    'Create the Network Name resource': 13,
    'Create the Physical Disk resource': 12,
    'Create the System Attendant resource': 13,
  },
  exchange: {
    'Install Exchange on cluster nodes': 8,
    'Remove an Exchange Virtual Server': 14,
    'Delete a store or a storage group': 4,
    'Require SSL for Outlook Web Access': 3,
    'Remove Exchange from a node': 5,
    'Upgrade an Exchange 2000 virtual server': 6,
    'Run Exchange Setup with an answer file': 3,
    'Install an Exchange service pack': 5,
    'Recover from an interrupted Exchange update': 3,
  },
  windows: {
    'Install a Windows service pack': 4,
    'Set the system time': 4,
    'Remove or reassign a drive letter': 4,
    'Connect to an iSCSI storage array': 9,
  },
  directory: {
    'Prestage a computer object': 3,
    'Repair a computer object': 3,
    'Change or repair the Cluster service account': 4,
    'Assign a user right with Group Policy': 3,
    'Stop storing LAN Manager hashes': 2,
    'Restore directory access for Exchange': 3,
    'Create a user with a mailbox': 2,
  },
  'names-and-software': {
    'Replace a DNS record that another account owns': 3,
    'Delete a static WINS mapping': 2,
    'Correct the subnet mask of an IP Address resource': 3,
    'Remove a virus scanner': 3,
    'Turn off TCP offloading': 2,
    'Clear virtual memory fragmentation': 2,
  },
  recovery: {
    'Back up a node for Automated System Recovery': 10,
    'Restore a node with Automated System Recovery': 20,
    'Check a cluster disk': 3,
    'Extend a cluster disk': 3,
    'Replace a cluster disk': 4,
    'Resolve a drive letter conflict': 1,
    'Rebuild a cluster that cannot start': 3,
  },
  balancing: {
    'Configure network adapters for NLB': 4,
    'Create an NLB cluster': 14,
  },
};

const files = readTestPaths();
const byFile = Object.keys(procedureFiles).map((name) => ({ name, list: readProcedures(name) }));
const all = byFile.flatMap(({ list }) => list);
const rejections = readRejections();

describe('test/procedures', () => {
  it('has every step of every procedure, each with its location', () => {
    const counts = byFile.map(({ name, list }) => [
      name,
      Object.fromEntries(list.map(({ procedure, steps }) => [procedure, steps.length])),
    ]);
    expect(Object.fromEntries(counts)).toEqual(PROCEDURES);
  });

  it('references existing tests for each step and rejection', () => {
    expect(rejections.length).toBeGreaterThan(60);
    const named = [...all.flatMap(({ steps }) => steps), ...rejections].flatMap((row) => row.tests);
    expect(Object.keys(files).toSorted()).toEqual([...new Set(named)].toSorted());
    expect(Object.values(files).filter((path) => !existsSync(path))).toEqual([]);
  });

  it('references only existing commands', () => {
    const named = all.flatMap(({ steps }) => steps.flatMap(({ commands }) => commands));
    expect(named.filter((name) => !Object.hasOwn(commandSpecs, name))).toEqual([]);
    expect(named.length).toBeGreaterThan(90);
  });
});
