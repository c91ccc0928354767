import { z } from 'zod/mini';
import { checkClusterReachable } from '../../cluster/commands/cluster-checks.ts';
import { getDynamicQuorum, patchDynamicQuorum } from '../../cluster/dynamic-quorum/state.ts';
import type { MembershipSettings } from '../../cluster/dynamic-quorum/world.ts';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';

export interface SetMembershipSettings extends Partial<MembershipSettings> {
  readonly type: 'setMembershipSettings';
}

export const defaultMembershipSettings: MembershipSettings = {
  sameSubnetThreshold: 20, // WS-70
  quarantineThreshold: 3, // WS-48
  quarantineDurationSeconds: 7_200,
};

const MAX_DWORD = 0xffffffff;

const checkRange = (value: number | undefined, low: number, high: number): CheckResult =>
  rejectIf(value !== undefined && (value < low || value > high), 'number.outOfRange', { low, high });

/** Changes when the cluster removes or quarantines a node (WS-46, WS-48). */
export const setMembershipSettings: CommandSpec<SetMembershipSettings> = {
  type: 'setMembershipSettings',
  generation: 'current',
  writesDatabase: true,
  prompt: '(Get-Cluster).<property> = <value>',
  schema: () =>
    z.strictObject({
      sameSubnetThreshold: z.optional(z.int()),
      quarantineThreshold: z.optional(z.int()),
      quarantineDurationSeconds: z.optional(z.int()),
    }),
  query: (world, command) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkRange(command.sameSubnetThreshold, 3, 120),
      () => checkRange(command.quarantineThreshold, 1, MAX_DWORD),
      () => checkRange(command.quarantineDurationSeconds, 0, MAX_DWORD),
    ]),
  execute(tx, { type: _type, ...changes }) {
    patchDynamicQuorum(tx, { settings: { ...getDynamicQuorum(tx.world).settings, ...changes } });
  },
};
