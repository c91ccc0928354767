import type { TFunction } from 'i18next';
import type { LevelText } from '#levels';
import { createAddressPlan } from '../game/generated-address-plan.ts';
import type { SandboxTemplateId } from '../platform/routes/sandbox-ids.ts';
import { sandboxTemplates } from './templates/catalog.ts';
import { listSetupCommands } from './templates/setup-commands.ts';

/** Returns a template's title and its list of names and addresses. */
export function createTemplateText(id: SandboxTemplateId, t: TFunction<'sandbox'>): LevelText {
  const template = sandboxTemplates[id];
  // For empty racks, suggest the addresses of a two-node cluster.
  const planned = template.hasShelf ? sandboxTemplates['active-passive'] : template;
  return {
    title: t(`template.${id}.title`),
    summary: t(`template.${id}.summary`),
    briefing: [],
    plan: createAddressPlan(listSetupCommands(planned), t),
    objectives: {},
    lessons: [],
  };
}
