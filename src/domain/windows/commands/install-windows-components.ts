import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import type { Tx } from '../../core/tx.ts';
import {
  componentsToInstall,
  exchangePrerequisiteComponents,
  withComponentDependencies,
} from '../components.ts';
import { startJob } from '../jobs.ts';
import type { JobOf, WindowsComponent } from '../world.ts';
import { checkNodeRunning, checkNoRunningJob, getNodeByName } from './computer-checks.ts';

/** The command to install Windows components and their dependencies on `node` (E-33). */
export interface InstallWindowsComponents {
  readonly type: 'installWindowsComponents';
  readonly node: string;
  readonly components: WindowsComponent[];
}

declare module '../world.ts' {
  interface JobPayloads {
    installWindowsComponents: CommandPayload<InstallWindowsComponents>;
  }
}

/** Completes the job by adding the selected components and their dependencies. */
export function finishInstallWindowsComponents(tx: Tx, job: JobOf<'installWindowsComponents'>): null {
  const { node, components } = job.payload;
  const { id, windowsComponents: before } = getNodeByName(tx.world, node);
  tx.patch('node', id, { windowsComponents: withComponentDependencies([...before, ...components]) });
  return null;
}

/** Installs Windows components that are prerequisites for Exchange Setup (E-33). */
export const installWindowsComponents: CommandSpec<InstallWindowsComponents> = {
  type: 'installWindowsComponents',
  schema: () =>
    z.strictObject({ node: z.string(), components: z.array(z.enum(exchangePrerequisiteComponents)) }),
  query(world, { node, components }) {
    const result = runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(
          componentsToInstall(getNodeByName(world, node), components).length === 0,
          'components.nothingNew',
          { node },
        ),
    ]);
    if (!result.ok) return result;
    const simSeconds = world.timing.windowsComponentsMs / 1000;
    return checkNoRunningJob(world, node) ?? { ...result, simSeconds };
  },
  execute(tx, { type: _type, ...fields }) {
    startJob(
      tx,
      'installWindowsComponents',
      getNodeByName(tx.world, fields.node).id,
      tx.world.timing.windowsComponentsMs,
      ['components.prepare', 'components.copyFiles', 'components.configure'],
      fields,
    );
  },
};
