import { localizeEnumValue } from '#content';
import type { Design } from '#domain';
import { t, translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { type Cabling, toCabling } from '#report';
import { type BillLine, listDesignParts } from '#session';

export function describeBillLine(line: BillLine): string {
  if (line.kind === 'device') return localizeEnumValue('model', line.model, translate);
  if (line.kind === 'card') return localizeEnumValue('card', line.card, translate);
  return t(`design-results:bill.${line.kind === 'license' ? line.license : line.kind}`);
}

export const getDesignCabling = (level: CompiledLevel, design: Design): Cabling =>
  toCabling({
    devices: listDesignParts(level.setup, design).all,
    cables: design.cables.map((one) => ({ ...one, cableKind: one.kind })),
  });
