import { z } from 'zod/mini';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { loggedOnUser, normalizePrincipalName } from '../../windows/security.ts';
import type { JobOf } from '../../windows/world.ts';
import {
  createDirectoryPrepSpec,
  type DirectoryPrepCommand,
  type DirectoryPrepConfig,
  finishDirectoryPrep,
} from './directory-prep-support.ts';

/**
 * Runs ForestPrep on `node` (E-39b). `administrator` becomes the first Exchange Full Administrator and
 * defaults to the logged-on user (E-35).
 */
export interface PrepareForest {
  readonly type: 'prepareForest';
  readonly node: string;
  readonly administrator?: string;
}

const forest: DirectoryPrepConfig = {
  kind: 'prepareForest',
  prompt: 'setup /ForestPrep',
  sets: 'forestPrepared',
  duration: 'prepareForestMs',
  steps: ['preparation.check', 'preparation.extendSchema', 'preparation.organization'],
  first: () => null,
  groups: ['Schema Admins', 'Enterprise Admins'],
  finish: assignFirstAdministrator,
};

/** Makes the named account, or else the logged-on user, the first Exchange Full Administrator (E-35). */
function assignFirstAdministrator(tx: Tx, command: DirectoryPrepCommand): void {
  const { directory } = tx.world;
  if (directory.forestPrepared) return;
  const account = normalizePrincipalName(
    tx.world,
    command.administrator ?? loggedOnUser(getNodeByName(tx.world, command.node)) ?? '',
  );
  if (sameName(account, 'Administrator')) return; // This account has the role by default.
  tx.setDirectory({ ...directory, exchangeDelegations: [{ account, role: 'fullAdministrator' }] });
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    prepareForest: CommandPayload<PrepareForest>;
  }
}

/** Completes ForestPrep. Returns null or a failure code. */
export const finishPrepareForest = (tx: Tx, job: JobOf<'prepareForest'>): string | null =>
  finishDirectoryPrep(forest, tx, job);

/**
 * Runs ForestPrep, which extends the Active Directory schema for Exchange. It is needed once per forest
 * (E-39b).
 */
export const prepareForest: CommandSpec<PrepareForest> = {
  type: 'prepareForest',
  schema: () => z.strictObject({ node: z.string(), administrator: z.optional(z.string()) }),
  ...createDirectoryPrepSpec(forest),
};
