import type { Command, World } from '#domain';
import { rows } from '#domain/selectors';
import { pickFrom } from './pick-from.ts';

const deviceNames = (world: World): readonly string[] => rows(world, 'device').map(({ name }) => name);

/** Generates the commands that edit a design. They are rejected outside a design challenge. */
export const designCommandGenerators = {
  returnPart: (world) => deviceNames(world).map((device) => ({ type: 'returnPart', device })),
  copyCabling: (world, pick) =>
    deviceNames(world).map((to) => ({ type: 'copyCabling', from: pickFrom(deviceNames(world), pick), to })),
  setDesignSheet: (world, pick) =>
    deviceNames(world).map((activeNode) => ({
      type: 'setDesignSheet',
      sheet: {
        quorum: pickFrom(['disk', 'majorityNodeSet'] as const, pick),
        mirror: pickFrom([null, null, activeNode], pick),
        virtualServers: [{ activeNode, standbyNodes: rows(world, 'node').map(({ name }) => name) }],
      },
    })),
  loadDesign: ({ goal }) =>
    (goal.challenge?.attempts ?? []).map(({ design }) => ({ type: 'loadDesign', design })),
  testDesign: () => [{ type: 'testDesign' }],
  markBestAttempt: (_, pick) => [{ type: 'markBestAttempt', attempt: pick % 3 }],
  submitDesign: (_, pick) => [{ type: 'submitDesign', attempt: pick % 50 }],
} satisfies Record<string, (world: World, pick: number) => readonly Command[]>;
