import type { GivenRoom, Step } from '#scenarios';

type Expectation = NonNullable<Step['expect']>;
type Given = GivenRoom['given'];

/** A small simulation that demonstrates a handbook page, written in the test scenario format. */
export interface PageRoom {
  readonly given: Given;
  /** Setup steps that run before the demo opens. */
  readonly before?: readonly Step[];
  /** Assertions that the initial state matches the demo's `state` text. */
  readonly holds: readonly Expectation[];
  /** One entry per line of the `acts` text: the steps that its button runs, and the expected results. */
  readonly acts: readonly (readonly Step[])[];
}

/** A step that advances time until the expectation is met, for at most `time`. */
export const until = (expect: Expectation, time = '10m'): Step => ({ within: { time, expect } });

/** A step that checks that the expectation stays true for one minute. */
export const stays = (expect: Expectation): Step => ({ always: { for: '1m', expect } });

/** A step that cuts the power to a node. */
export const dies = (node: string): Step => ({ fault: { kind: 'power', node } });

/** An expectation that the group is online on `owner`. */
export const on = (owner: string, group = 'EVS1'): Expectation => ({ group, owner, state: 'Online' });

/** A two-node cluster in which node A owns the Exchange Virtual Server and the quorum. */
export const pair: Given = { nodes: ['A', 'B'], evs: [{ name: 'EVS1', owner: 'A' }] };

/** A two-node cluster with an Exchange Virtual Server on each node. */
export const bothActive: Given = {
  nodes: ['A', 'B'],
  evs: [
    { name: 'EVS1', owner: 'A' },
    { name: 'EVS2', owner: 'B' },
  ],
};

/** A group on node A with one application resource. */
export const plainGroup = { name: 'G1', owner: 'A', resources: [{ name: 'R1' }] };
