import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { NlbPortRule } from '#domain';
import { NumberField, RadioGroup, Select } from '#ui';
import { createDraft } from '../shared/draft.ts';

export interface RuleFieldsProps {
  readonly rule: NlbPortRule;
  /** If omitted, the fields are read-only. */
  readonly onChange?: (patch: Partial<NlbPortRule>) => void;
}

/** The fields of a port rule that are the same on all hosts (B-13, B-20). */
export function RuleFields({ rule, onChange }: RuleFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-nlb');
  const isDisabled = onChange === undefined;
  const { bind } = createDraft(rule, (patch) => onChange?.(patch));
  const options = <const K extends string>(ids: readonly K[], label: (id: K) => string) =>
    ids.map((id) => ({ id, label: label(id) }));
  return (
    <div className="k-stack">
      <div className="k-row">
        <NumberField
          label={t('rules.from')}
          {...bind('from')}
          min={0}
          max={65_535}
          isDisabled={isDisabled}
          shouldFocus={!isDisabled}
        />
        <NumberField label={t('rules.to')} {...bind('to')} min={0} max={65_535} isDisabled={isDisabled} />
      </div>
      <RadioGroup
        label={t('rules.protocol')}
        {...bind('protocol')}
        options={options(['tcp', 'udp', 'both'], (id) => t(`protocol.${id}`))}
        isDisabled={isDisabled}
      />
      <RadioGroup
        label={t('rules.mode')}
        {...bind('filtering')}
        options={options(['multiple', 'single', 'disabled'], (id) => t(`filtering.${id}`))}
        isDisabled={isDisabled}
      />
      <Select
        label={t('rules.affinity')}
        {...bind('affinity')}
        isDisabled={isDisabled || rule.filtering !== 'multiple'}
        options={options(['none', 'single', 'classC'], (id) => t(`affinity.${id}`))}
      />
    </div>
  );
}
