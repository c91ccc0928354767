import type { TFunction } from 'i18next';
import type { LevelText } from '#levels';
import { createAddressPlan } from '../game/generated-address-plan.ts';
import type { DesignId } from '../platform/routes/sandbox-designs.ts';
import { designs } from './designs/catalog.ts';
import { listSetupCommands } from './designs/setup-commands.ts';

/** Returns a design's title and its list of names and addresses. */
export function createDesignText(id: DesignId, t: TFunction<'sandbox'>): LevelText {
  const design = designs[id];
  // For empty racks, suggest the addresses of a two-node cluster.
  const planned = design.hasShelf ? designs['active-passive'] : design;
  return {
    title: t(`design.${id}.title`),
    summary: t(`design.${id}.summary`),
    briefing: [],
    plan: createAddressPlan(listSetupCommands(planned), t),
    objectives: {},
    lessons: [],
  };
}
