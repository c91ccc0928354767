import type { LabDefinition, ScenarioStep } from '#scenarios';

type Expectation = NonNullable<ScenarioStep['expect']>;
type Given = LabDefinition['given'];

/** A small simulation that demonstrates a handbook page, written in the test scenario format. */
export interface HandbookDemo {
  readonly given: Given;
  /** Setup steps that run before the demo opens. */
  readonly before?: readonly ScenarioStep[];
  /** Assertions that the initial state matches its description in the demo's `state` translation. */
  readonly holds: readonly Expectation[];
  /**
   * For each button (a line of the `acts` translation), the steps that it runs and their expected results.
   */
  readonly acts: readonly (readonly ScenarioStep[])[];
}

/** A step that advances time until the expectation is met, for at most `time`. */
export const waitUntilStep = (expect: Expectation, time = '10m'): ScenarioStep => ({
  within: { time, expect },
});

/** A step that checks that the expectation stays true for one minute. */
export const staysTrueStep = (expect: Expectation): ScenarioStep => ({ always: { for: '1m', expect } });

/** A step that cuts the power to a node. */
export const cutPowerStep = (node: string): ScenarioStep => ({ fault: { kind: 'power', node } });

/** An expectation that the group is online on `owner`. */
export const groupOnlineExpectation = (owner: string, group = 'EVS1'): Expectation => ({
  group,
  owner,
  state: 'Online',
});

/** A two-node cluster in which node A owns the Exchange Virtual Server and the quorum. */
export const activePassiveCluster: Given = { nodes: ['A', 'B'], evs: [{ name: 'EVS1', owner: 'A' }] };

/** A two-node cluster with an Exchange Virtual Server on each node. */
export const activeActiveCluster: Given = {
  nodes: ['A', 'B'],
  evs: [
    { name: 'EVS1', owner: 'A' },
    { name: 'EVS2', owner: 'B' },
  ],
};

/** A group on node A with one application resource. */
export const groupWithOneResource = { name: 'G1', owner: 'A', resources: [{ name: 'R1' }] };
