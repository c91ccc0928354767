import type { AnalysisCode, Reason, ReasonCode, ResourceParameterFields } from '#domain';
import type { Translate } from '#i18n';
import type { Complete, KeyOf } from './message-key.ts';
import { withPortWords } from './port-words.ts';
import { shownParams, valueText } from './values.ts';

type Dashed<T extends string> = T extends `${infer A}.${infer B}` ? `${A}-${B}` : T;

const completeReasons: Complete<ReasonCode, KeyOf<'reasons', 'reason'>> = true;
const completeAnalysis: Complete<Dashed<AnalysisCode>, KeyOf<'reasons', 'analysis'>> = true;

const completeParameters: Complete<
  keyof ResourceParameterFields | 'dll',
  KeyOf<'reasons', 'parameterName'>
> = true;

/** Returns the translation key for a rejection or warning. */
export function reasonKey(code: ReasonCode): `reasons:reason.${ReasonCode}` {
  return completeReasons && `reasons:reason.${code}`;
}

/** Returns the localized message for a command rejection or warning. */
export function describeReason({ reason, params }: Reason, translate: Translate): string {
  const named = reason === 'parameter.missing' ? withParameterName(params, translate) : params;
  const localized = withPortWords(shownParams(named, translate), translate);
  // In a rejection, `fault` is a fault kind. In an event, it is the ID of a specific fault.
  if (typeof params.fault === 'string') localized.fault = valueText('faultKind', params.fault, translate);
  return translate(reasonKey(reason), localized);
}

/** Replaces the ID of a missing parameter with its display name. */
function withParameterName(params: Reason['params'], translate: Translate): Reason['params'] {
  const key = completeParameters && `reasons:parameterName.${params.parameter}`;
  return { ...params, parameter: translate(key, {}) };
}

/**
 * Returns the translation key for a result on the Analyzing Configuration page. The task's params fill its
 * placeholders.
 */
export function analysisKey(code: AnalysisCode): `reasons:analysis.${Dashed<AnalysisCode>}` {
  return completeAnalysis && `reasons:analysis.${code.replace('.', '-') as Dashed<AnalysisCode>}`;
}
