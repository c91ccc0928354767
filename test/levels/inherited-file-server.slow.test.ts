import { describe, expect, it } from 'vitest';
import { findCommandLines, runScript } from '#session';
import { startVariant } from '../support/level-variants.ts';
import { getBuiltInLevel } from './support.ts';
import { playTyped } from './typed-run.ts';

const LAB = '76-inherited-file-server';
const pools = getBuiltInLevel(LAB).twists ?? [];
/** The names of the solution's steps, in the order of the pools that they repair. */
const REPAIRS = ['rack', 'quorum', 'standby'];

describe.each(pools.flatMap(({ from }, pool) => from.map(({ id }) => [id, REPAIRS[pool]] as const)))(
  'the weakness %s',
  (variant, repair) => {
    it('keeps the audit open if it is overlooked', () => {
      const session = startVariant(LAB, variant);
      const { reference, setup } = session.level;
      runScript(
        session,
        reference.filter(({ name }) => name !== repair),
        setup.deadlineMs + 1,
      );
      expect(session.report().outcome).toBe('lost');
    });

    it('is fixed in PowerShell or at the rack, even between a validation and a move back', () => {
      const session = startVariant(LAB, variant);
      playTyped(session, ['Test-Cluster', 5]);
      for (const { command } of session.level.reference) {
        const typed = findCommandLines(session.frame().world, command);
        expect(typed === null).toBe(command.type.endsWith('onnectCable'));
        playTyped(session, [...(typed?.lines.map((line) => `${typed.node}> ${line}`) ?? [command]), 1]);
      }
      playTyped(session, ['Move-ClusterGroup FS1 -Node NODE1', 2]);
      runScript(session, [], session.level.setup.deadlineMs + 1);
      expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
    });
  },
);
