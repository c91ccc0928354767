import type { TFunction } from 'i18next';
import { type ClusterDescription, completeDescription, type LevelText } from '#levels';
import { createClusterLevel } from '#session';
import { createAddressPlan } from '../game/generated-address-plan.ts';
import type { SandboxTemplateId } from '../platform/routes/sandbox-ids.ts';
import { templateDescriptions } from './templates/descriptions.ts';

/** Returns the text of a described cluster's level, with its list of names and addresses. */
export const createClusterText = (
  description: ClusterDescription,
  heading: Pick<LevelText, 'title' | 'summary'>,
  t: TFunction<'sandbox'>,
): LevelText => ({
  ...heading,
  briefing: [],
  plan: createAddressPlan(createClusterLevel(description, ''), t),
  objectives: {},
  lessons: [],
});

export const createTemplateText = (id: SandboxTemplateId, t: TFunction<'sandbox'>): LevelText =>
  createClusterText(
    templateDescriptions[id],
    { title: t(`template.${id}.title`), summary: t(`template.${id}.summary`) },
    t,
  );

/** Returns the title and the summary of one of the user's clusters. */
export function describeOwnCluster(description: ClusterDescription, t: TFunction<'sandbox'>) {
  const { cluster, generation, domain, nodes } = completeDescription(description);
  const names = nodes.map(({ name }) => name).join(', ');
  return { title: cluster.name, summary: t(`own.summary.${generation}`, { domain, names }) };
}
