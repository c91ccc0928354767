import type { TFunction } from 'i18next';
import type { ClusterDescription, LevelText } from '#levels';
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
