import type { Reason, ReasonCode, ResourceParameterFields } from '#domain';
import type { AnalysisCode } from '#domain/selectors';
import type { Translate } from '#i18n';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';
import { localizePortIds } from './port-label.ts';
import { localizeEnumValue, localizeParams } from './values.ts';

type Dashed<T extends string> = T extends `${infer A}.${infer B}` ? `${A}-${B}` : T;

const completeReasons: AssertTranslated<ReasonCode, TranslationKeyOf<'reasons', 'reason'>> = true;
const completeAnalysis: AssertTranslated<
  Dashed<AnalysisCode>,
  TranslationKeyOf<'reasons', 'analysis'>
> = true;

const completeParameters: AssertTranslated<
  keyof ResourceParameterFields | 'dll',
  TranslationKeyOf<'reasons', 'parameterName'>
> = true;

/** Returns the translation key for a rejection or warning. */
export function reasonMessageKey(code: ReasonCode): `reasons:reason.${ReasonCode}` {
  return completeReasons && `reasons:reason.${code}`;
}

/** Returns the localized message for a command rejection or warning. */
export function describeReason({ reason, params }: Reason, translate: Translate): string {
  const named = reason === 'parameter.missing' ? withParameterName(params, translate) : params;
  const localized = localizePortIds(localizeParams(named, translate), translate);
  // In a rejection, `fault` is a fault kind. In an event, it is the ID of a specific fault.
  if (typeof params.fault === 'string')
    localized.fault = localizeEnumValue('faultKind', params.fault, translate);
  return translate(reasonMessageKey(reason), localized);
}

/** Replaces the ID of a missing parameter with its display name. */
function withParameterName(params: Reason['params'], translate: Translate): Reason['params'] {
  const key = completeParameters && `reasons:parameterName.${params.parameter}`;
  return { ...params, parameter: translate(key, {}) };
}

/**
 * Returns the translation key for a result on the cluster wizards' Analyzing Configuration page. The analysis
 * task's params fill its placeholders.
 */
export function configAnalysisMessageKey(code: AnalysisCode): `reasons:analysis.${Dashed<AnalysisCode>}` {
  return completeAnalysis && `reasons:analysis.${code.replace('.', '-') as Dashed<AnalysisCode>}`;
}
