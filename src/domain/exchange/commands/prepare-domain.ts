import { z } from 'zod/mini';
import { rejectIf } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import { setExchangeGroupMember } from '../../windows/directory/exchange-groups.ts';
import { grantsExchangeAuditing, setExchangeAuditing } from '../../windows/directory/group-policy.ts';
import type { JobOf } from '../../windows/world.ts';
import {
  createDirectoryPrepSpec,
  type DirectoryPrepConfig,
  finishDirectoryPrep,
} from './directory-prep-support.ts';

export interface PrepareDomain {
  readonly type: 'prepareDomain';
  readonly node: string;
}

const domain: DirectoryPrepConfig = {
  kind: 'prepareDomain',
  prompt: 'setup /DomainPrep',
  sets: 'domainPrepared',
  duration: 'prepareDomainMs',
  steps: ['preparation.check', 'preparation.groups', 'preparation.permissions'],
  first: ({ directory }) => rejectIf(!directory.forestPrepared, 'exchange.forestNotPrepared'),
  groups: ['Domain Admins'],
  // Running DomainPrep again restores the nested group and its user right (O-35).
  finish(tx) {
    setExchangeGroupMember(tx, 'Exchange Enterprise Servers', 'Exchange Domain Servers', true);
    if (!grantsExchangeAuditing(tx.world.directory.policies?.domainControllers))
      setExchangeAuditing(tx, true);
  },
};

declare module '../../windows/world.ts' {
  interface JobPayloads {
    prepareDomain: CommandPayload<PrepareDomain>;
  }
}

/** Completes DomainPrep. Returns null or a failure code. */
export const finishPrepareDomain = (tx: Tx, job: JobOf<'prepareDomain'>): string | null =>
  finishDirectoryPrep(domain, tx, job);

/**
 * Runs DomainPrep, which creates the Exchange groups and permissions. It is needed once per domain, after
 * ForestPrep (E-39b).
 */
export const prepareDomain: CommandSpec<PrepareDomain> = {
  type: 'prepareDomain',
  schema: () => z.strictObject({ node: z.string() }),
  ...createDirectoryPrepSpec(domain),
};
