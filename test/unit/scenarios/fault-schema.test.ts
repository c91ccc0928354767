import { describe, expect, it } from 'vitest';
import { type FaultKind, faultSpecs } from '#domain';
import { parseScenarios, runScenario } from '#scenarios';

const kinds = Object.keys(faultSpecs) as FaultKind[];

const exchangeCluster = {
  nodes: ['A', 'B'],
  sites: { Leeds: ['B'] },
  evs: [{ name: 'EVS1', owner: 'A', users: 10 }],
};

const currentCluster = { nodes: ['A', 'B'], quorum: { kind: 'dynamic', witness: 'cloud' } };

/** Every field that a scenario can specify for a fault. Each fault kind uses a subset. */
const faultFields = {
  node: 'A',
  network: 'Public',
  resource: 'Disk (EVS1)',
  evs: 'EVS1',
  site: 'Leeds',
  part: 'A/psu1',
  between: [['A'], ['B']],
};

function parseScenarioWithFault(given: object, fail: Readonly<Record<string, unknown>>) {
  const read = parseScenarios(
    { cases: [{ id: 'X', cites: ['P-1'], given, steps: [{ fault: fail }] }] },
    () => ({
      file: 'cases.yaml',
      line: 1,
      column: 1,
    }),
  );
  return read;
}

describe('test scenario', () => {
  // Scenarios simulate power and cable faults by unplugging cables instead of injecting a fault.
  const manualFaults: readonly FaultKind[] = ['power', 'cable'];

  it.each(kinds.filter((kind) => !manualFaults.includes(kind)))('can inject the %s fault', (kind) => {
    const fields = faultSpecs[kind].targets === 'domainControllers' ? { node: 'DC' } : faultFields;
    const read =
      faultSpecs[kind].generation === 'current'
        ? parseScenarioWithFault(currentCluster, { kind })
        : parseScenarioWithFault(exchangeCluster, { kind, ...fields });
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    const [scenario] = read.value;
    if (scenario === undefined) throw new Error('no case');
    const { failure, trace } = runScenario(scenario);
    expect(failure).toBeNull();
    expect(trace.find(({ type }) => type === 'fault.struck')?.data).toMatchObject({ faultKind: kind });
  });

  it('rejects a target for a witness fault, which affects every node', () => {
    expect(parseScenarioWithFault(currentCluster, { kind: 'witness', in: '1m' }).ok).toBe(true);
    expect(parseScenarioWithFault(currentCluster, { kind: 'witness', node: 'A' })).toMatchObject({
      error: [{ params: { rule: 'A `witness` fault does not use this key. Remove it.' } }],
    });
  });
});
