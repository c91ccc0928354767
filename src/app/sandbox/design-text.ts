import type { TFunction } from 'i18next';
import type { LevelText } from '#levels';
import { addressOf, evsName, standardNames } from '#session';
import type { DesignId } from '../routes/sandbox-designs.ts';
import { designs, listDevices } from './designs/catalog.ts';

/** Returns a design's title and its list of names and addresses. */
export function createDesignText(id: DesignId, t: TFunction<'sandbox'>): LevelText {
  const design = designs[id];
  // For empty racks, suggest the addresses of a two-node cluster.
  const planned = design.hasShelf ? designs['active-passive'] : design;
  const lines = (['account', 'domain', 'masks', 'cluster'] as const).map((key) => ({
    label: t(`plan.${key}.label`),
    value: t(`plan.${key}.value`, standardNames),
  }));
  const nodes = listDevices(planned, 'NODE').map((label, index) => ({
    label,
    value: `Public ${addressOf.public(index)}, Private ${addressOf.private(index)}`,
  }));
  const servers = planned.evsOwners.map((_, index) => ({
    label: evsName(index),
    value: addressOf.evs(index),
  }));
  return {
    title: t(`design.${id}.title`),
    summary: t(`design.${id}.summary`),
    briefing: [],
    plan: [...lines, ...nodes, ...servers],
    objectives: {},
    lessons: [],
  };
}
