import type { World } from '#domain';
import { t } from '#i18n';
import type { ExplainedRisk } from '#session';
import { describeRisk } from '../../../game/help/symptom-text.ts';
import type { RiskLine } from './risk-list.tsx';

/** States a risk in a few words, as in "NODE2 is down". */
export const formatRisk = (risk: ExplainedRisk): string =>
  risk.kind === 'redundancy'
    ? t(`values:risk.${risk.area}`)
    : t(`room:risks.short.${risk.kind}`, { name: risk.name });

export const toRiskLines = (world: World, risks: readonly ExplainedRisk[]): readonly RiskLine[] =>
  risks.map((risk) => ({ tone: 'warning', text: describeRisk(world, risk) }));
