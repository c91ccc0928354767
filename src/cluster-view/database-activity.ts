import type { World } from '#domain';
import { rows } from '#domain/selectors';
import { listStoreProblems } from './project-databases.ts';
import type { ClusterViewModel, DatabaseJobView, StoreProblemView } from './view-model.ts';

export type DatabaseActivityCode =
  | `store.${StoreProblemView['problem']}`
  | `job.${'backup' | 'restore' | 'recoveryRestore' | 'merge' | 'tool'}`;

interface DatabaseActivity {
  readonly code: DatabaseActivityCode;
  readonly isStuck: boolean;
  readonly params: Readonly<Record<string, string | number>>;
  /** Whether the activity explains why users cannot access their mailboxes. */
  readonly explainsOutage: boolean;
}

function describeJob({ kind, subject }: DatabaseJobView): DatabaseActivity {
  const isOnline = kind === 'backup' || kind === 'recoveryRestore' || kind === 'merge';
  const code = isOnline || kind === 'restore' ? (`job.${kind}` as const) : 'job.tool';
  return { code, isStuck: false, params: { subject }, explainsOutage: !isOnline };
}

/** Returns the most urgent database state: a dismounted mailbox store, a recovery, and then anything else. */
export function getDatabaseActivity(world: World, model: ClusterViewModel): DatabaseActivity | null {
  const jobs = model.databases.flatMap((server) => server.jobs).map(describeJob);
  const stores = rows(world, 'evs').flatMap((evs) =>
    listStoreProblems(world, evs, true).map(
      ({ name, mailboxes, problem }): DatabaseActivity => ({
        code: `store.${problem}`,
        isStuck: true,
        params: { store: name, server: evs.name },
        explainsOutage: mailboxes > 0 && problem !== 'empty',
      }),
    ),
  );
  return (
    [...stores, ...jobs].find(({ explainsOutage }) => explainsOutage) ??
    jobs.find(({ code }) => code !== 'job.backup') ??
    stores[0] ??
    jobs[0] ??
    null
  );
}
