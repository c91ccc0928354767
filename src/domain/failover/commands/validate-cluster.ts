import { z } from 'zod/mini';
import { seconds } from '#kernel';
import { maxNodes } from '../../cluster/analysis/computers.ts';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandPayload, CommandSpec } from '../../core/command-spec.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  checkNodeRunning,
  checkNoRunningJob,
  getNodeByName,
} from '../../windows/commands/computer-checks.ts';
import { listClusterNodes, listJobsByKind } from '../../windows/computers.ts';
import { startJob } from '../../windows/jobs.ts';
import type { JobOf } from '../../windows/world.ts';
import { checksByCategory } from '../validation/checks.ts';
import {
  getValidationOutcome,
  type ValidationCategory,
  type ValidationReport,
  validationCategories,
} from '../validation/report.ts';

export interface ValidateCluster {
  readonly type: 'validateCluster';
  /** The job runs on the first node. */
  readonly nodes: string[];
  /** The categories to test. By default, all are tested. */
  readonly include?: ValidationCategory[];
  readonly ignore?: ValidationCategory[];
}

type Payload = CommandPayload<ValidateCluster>;

declare module '../../windows/world.ts' {
  interface JobPayloads {
    /** A completed job keeps its report. */
    validateCluster: Payload & { readonly report?: ValidationReport };
  }
}

const SECONDS_PER_CATEGORY = 20; // [SIM]

function selectCategories(
  world: World,
  { include, ignore = [] }: Partial<Payload>,
): readonly ValidationCategory[] {
  return validationCategories
    .filter((category) => category !== 'Cluster Configuration' || world.cluster !== null)
    .filter((category) => (include?.includes(category) ?? true) && !ignore.includes(category));
}

const getDurationSeconds = (world: World, payload: Payload): number =>
  selectCategories(world, payload).length * SECONDS_PER_CATEGORY;

/** If any of the named servers is a cluster member, every member is tested (WS-58). */
function listTestedNodes(world: World, { nodes }: Payload): readonly string[] {
  const hasMember = nodes.some((node) => findNodeByName(world, node)?.clusterMember === true);
  return hasMember ? [...nodes, ...listClusterNodes(world).map(({ name }) => name)] : nodes;
}

const listNodeChecks = (world: World, payload: Payload) =>
  listTestedNodes(world, payload).map((node) => () => checkNodeRunning(world, node));

/** Lists the reports of the completed validations, oldest first. */
export const listValidationReports = (world: World): readonly ValidationReport[] =>
  listJobsByKind(world, 'validateCluster')
    .flatMap(({ payload }) => payload.report ?? [])
    .toSorted((a, b) => a.at - b.at);

export const findLatestValidation = (world: World): ValidationReport | undefined =>
  listValidationReports(world).at(-1);

/** Completes the job by inspecting the nodes. Returns the failure reason if one of them has stopped. */
export function finishValidateCluster(tx: Tx, job: JobOf<'validateCluster'>): string | null {
  const [{ world }, { payload }] = [tx, job];
  const result = runChecks(listNodeChecks(world, payload));
  if (!result.ok) return result.reason;
  const nodes = [...new Set(listTestedNodes(world, payload).map((node) => getNodeByName(world, node)))];
  const results = selectCategories(world, payload).map((category) => ({
    category,
    findings: checksByCategory[category](world, nodes),
  }));
  const report: ValidationReport = {
    at: world.now,
    nodes: nodes.map(({ name }) => name),
    results,
    outcome: getValidationOutcome(results.flatMap(({ findings }) => findings)),
    isComplete: results.length === selectCategories(world, {}).length,
  };
  tx.patch('job', job.id, { payload: { ...payload, report } });
  return null;
}

/** Starts a job that tests whether servers are suitable for a cluster. It interrupts no role (WS-57, WS-58). */
export const validateCluster: CommandSpec<ValidateCluster> = {
  type: 'validateCluster',
  generation: 'current',
  prompt: 'Test-Cluster -Node <nodes> [-Include <categories>] [-Ignore <categories>]',
  schema: () =>
    z.strictObject({
      nodes: z.array(z.string()).check(z.minLength(1), z.maxLength(maxNodes)),
      include: z.optional(z.array(z.enum(validationCategories))),
      ignore: z.optional(z.array(z.enum(validationCategories))),
    }),
  query(world, command) {
    const result = runChecks([
      ...listNodeChecks(world, command),
      () => rejectIf(selectCategories(world, command).length === 0, 'validation.noTests'),
      () => checkNoRunningJob(world, assertDefined(command.nodes[0])),
    ]);
    return result.ok ? { ...result, simSeconds: getDurationSeconds(world, command) } : result;
  },
  execute(tx, { type: _type, ...payload }) {
    const { id } = getNodeByName(tx.world, assertDefined(payload.nodes[0]));
    startJob(
      tx,
      'validateCluster',
      id,
      seconds(getDurationSeconds(tx.world, payload)),
      ['cluster.checkNode'],
      payload,
    );
  },
};
