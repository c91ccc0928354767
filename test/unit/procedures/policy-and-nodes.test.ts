import { describe, expect, it } from 'vitest';
import { findGroupByName, nodeState } from '#domain/selectors';
import type { ClusterObject } from '../../../src/consoles/cluster-administrator/model/cluster-object.ts';
import {
  createGroupDraft,
  groupDraftToCommands,
} from '../../../src/consoles/cluster-administrator/model/group-draft.ts';
import { buildContextMenu } from '../../../src/consoles/cluster-administrator/model/menu.ts';
import { createRunAfterExchangeSetup } from '../../support/after-exchange-setup.ts';
import type { EngineHarness } from '../../support/engine-harness.ts';
import { createCommandQuery, getNodeByName } from '../consoles/cluster-administrator/cluster-fixtures.ts';

/** Runs a command from an object's menu. The File menu and the context menu have the same commands. */
function choose(run: EngineHarness, object: ClusterObject, id: string): void {
  const item = buildContextMenu(run.world, object, createCommandQuery(run.world)).find(
    (each) => each.kind === 'action' && each.id === id,
  );
  if (item?.kind !== 'action' || item.action.kind !== 'command') throw new Error(`There is no ${id}.`);
  run.do(item.action.command);
}

describe('failover policy and node procedures', () => {
  it("sets a group's failover threshold and period (P-1, P-2)", () => {
    const run = createRunAfterExchangeSetup();
    const group = findGroupByName(run.world, 'Disk Group 1');
    if (group === undefined) throw new Error('There is no group.');
    const draft = { ...createGroupDraft(run.world, group), failoverThreshold: 4, failoverPeriodHours: 2 };
    for (const command of groupDraftToCommands(run.world, group, draft)) run.do(command);
    expect(findGroupByName(run.world, 'Disk Group 1')).toMatchObject({
      failoverThreshold: 4,
      failoverPeriodHours: 2,
    });
  });

  it('pauses a node and resumes it (N-7)', () => {
    const run = createRunAfterExchangeSetup();
    const { id } = getNodeByName(run.world, 'NODE2');
    choose(run, { kind: 'node', id }, 'pauseNode');
    expect(nodeState(run.world, id)).toBe('Paused');
    choose(run, { kind: 'node', id }, 'resumeNode');
    expect(nodeState(run.world, id)).toBe('Up');
  });
});
