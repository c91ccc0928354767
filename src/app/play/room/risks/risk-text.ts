import { t } from '#i18n';
import type { OpenRisk } from '#session';
import type { RiskLine } from './risk-list.tsx';

/** Names a risk in a word or two. */
export const formatRisk = (risk: OpenRisk): string =>
  risk.kind === 'redundancy' ? t(`room:play.risk.${risk.area}`) : t(`room:risks.short.${risk.kind}`, risk);

export const toRiskLine = (risk: OpenRisk): RiskLine => ({
  tone: 'warning',
  text:
    risk.kind === 'redundancy'
      ? t('room:risks.long.redundancy', { area: formatRisk(risk) })
      : t(`room:risks.long.${risk.kind}`, risk),
});
