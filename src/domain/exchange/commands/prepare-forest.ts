import { z } from 'zod/mini';
import type { CommandSpec, FieldsOf } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { loggedOnUser, principalName } from '../../windows/security.ts';
import type { JobOf } from '../../windows/world.ts';
import {
  finishPreparation,
  type Preparation,
  type PreparationCommand,
  preparationCommand,
} from './preparation-support.ts';

/**
 * Runs ForestPrep on `node` (E-39b). `administrator` becomes the first Exchange Full Administrator and
 * defaults to the logged-on user (E-35).
 */
export interface PrepareForest {
  readonly type: 'prepareForest';
  readonly node: string;
  readonly administrator?: string;
}

const forest: Preparation = {
  kind: 'prepareForest',
  prompt: 'setup /ForestPrep',
  sets: 'forestPrepared',
  duration: 'prepareForestMs',
  steps: ['preparation.check', 'preparation.extendSchema', 'preparation.organization'],
  first: () => null,
  groups: ['Schema Admins', 'Enterprise Admins'],
  finish: nameAdministrator,
};

/** Makes the named account, or else the logged-on user, the first Exchange Full Administrator (E-35). */
function nameAdministrator(tx: Tx, command: PreparationCommand): void {
  const { directory } = tx.world;
  if (directory.forestPrepared) return;
  const account = principalName(
    tx.world,
    command.administrator ?? loggedOnUser(theNode(tx.world, command.node)) ?? '',
  );
  if (sameName(account, 'Administrator')) return; // This account has the role by default.
  tx.setDirectory({ ...directory, exchangeDelegations: [{ account, role: 'fullAdministrator' }] });
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    prepareForest: FieldsOf<PrepareForest>;
  }
}

/** Completes ForestPrep. Returns null or a failure code. */
export const finishPrepareForest = (tx: Tx, job: JobOf<'prepareForest'>): string | null =>
  finishPreparation(forest, tx, job);

/**
 * Runs ForestPrep, which extends the Active Directory schema for Exchange. It is needed once per forest
 * (E-39b).
 */
export const prepareForest: CommandSpec<PrepareForest> = {
  type: 'prepareForest',
  schema: () => z.strictObject({ node: z.string(), administrator: z.optional(z.string()) }),
  ...preparationCommand(forest),
};
